"""The model of simpy.ts: a client, a balancer and four servers, with a delay on each of a request's four hops."""
import json
import random
import sys

import simpy

REQUESTS, RATE, SERVICE_MEAN = int(sys.argv[1]), float(sys.argv[2]), float(sys.argv[3])
SERVERS, CLIENT_LATENCY, SERVER_LATENCY = 4, 0.020, 0.005

random.seed(1)
env = simpy.Environment()
servers = [simpy.Resource(env, capacity=1) for _ in range(SERVERS)]
active = [0] * SERVERS
latencies = []


def request():
    arrived = env.now
    yield env.timeout(CLIENT_LATENCY)
    chosen = min(random.sample(range(SERVERS), 2), key=active.__getitem__)
    active[chosen] += 1
    yield env.timeout(SERVER_LATENCY)
    with servers[chosen].request() as turn:
        yield turn
        yield env.timeout(random.expovariate(1 / SERVICE_MEAN))
    yield env.timeout(SERVER_LATENCY)
    active[chosen] -= 1
    yield env.timeout(CLIENT_LATENCY)
    latencies.append(env.now - arrived)


def client():
    for _ in range(REQUESTS):
        yield env.timeout(random.expovariate(RATE))
        env.process(request())


env.process(client())
env.run()
print(json.dumps({"latencyMeanMs": 1000 * sum(latencies) / len(latencies)}))
