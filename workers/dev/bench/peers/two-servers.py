"""The system of asyncflow.ts: a balancer with round robin, two servers with four cores, and 1 ms on each hop."""
import json
import sys

import simpy
from asyncflow.runtime.simulation_runner import SimulationRunner
from asyncflow.schemas.payload import SimulationPayload

RATE, UNTIL, WORK, HOP, CORES = 500, int(sys.argv[1]), 0.010, 0.001, 4
SERVERS = ["api-1", "api-2"]


def fixed(value):
    return {"mean": value, "distribution": "normal", "variance": 0}


def edge(source, target, latency):
    return {"id": f"{source}-{target}", "source": source, "target": target, "latency": fixed(latency), "dropout_rate": 0}


def server(name):
    steps = [{"kind": "cpu_bound_operation", "step_operation": {"cpu_time": WORK}}]
    return {"id": name, "server_resources": {"cpu_cores": CORES}, "endpoints": [{"endpoint_name": "/", "steps": steps}]}


payload = SimulationPayload.model_validate(
    {
        "rqs_input": {
            "id": "arrivals",
            "avg_active_users": fixed(RATE),
            "avg_request_per_minute_per_user": {"mean": 60},
        },
        "topology_graph": {
            "nodes": {
                "client": {"id": "users"},
                "load_balancer": {"id": "lb", "algorithms": "round_robin", "server_covered": SERVERS},
                "servers": [server(name) for name in SERVERS],
            },
            "edges": [
                edge("arrivals", "users", 1e-9),
                edge("users", "lb", HOP),
                *[edge("lb", name, HOP) for name in SERVERS],
                # An answer does not pass the balancer here, so its one edge is as long as two.
                *[edge(name, "users", 2 * HOP) for name in SERVERS],
            ],
        },
        "sim_settings": {"total_simulation_time": UNTIL},
    }
)
delays = SimulationRunner(env=simpy.Environment(), simulation_input=payload).run().get_latency_stats()
print(json.dumps({"done": delays["total_requests"], "delayMeanMs": 1000 * delays["mean"], "delayP99Ms": 1000 * delays["p99"]}))
