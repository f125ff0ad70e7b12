"""Runs one case (cases.ts) on mosquitto with paho clients, and prints what the programs saw.

Usage: drive.py MOSQUITTO CASE WAIT_SECONDS
One thread serves all clients, and each step ends when round trips to the broker bring nothing new.
"""
import ctypes, getpass, json, select, signal, socket, subprocess, sys, tempfile, time

import paho.mqtt.client as paho
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

program, case, wait_seconds = sys.argv[1], json.loads(sys.argv[2]), int(sys.argv[3])
PR_SET_PDEATHSIG = 1
seen = []
step_number = 0


class Broker:
    def __init__(self, folder):
        self.process = None
        self.file = f'{folder}/mosquitto.conf'
        self.socket = f'{folder}/socket'
        settings = dict(case['broker'], allow_anonymous=True)
        settings['autosave_interval'] = settings.pop('autosaveSeconds')
        lines = [f'{name} {json.dumps(value)}' for name, value in settings.items()]
        lines += [f'listener 0 {self.socket}', f'persistence_location {folder}/', f'user {getpass.getuser()}']
        with open(self.file, 'w') as file:
            file.write('\n'.join(lines) + '\n')

    def start(self):
        # The broker ends with this script, however the script ends.
        die_with_parent = lambda: ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        self.process = subprocess.Popen([program, '-c', self.file], stderr=subprocess.PIPE, preexec_fn=die_with_parent)
        if not any(line.endswith(b' running\n') for line in self.process.stderr):
            raise RuntimeError('mosquitto did not start')

    def end(self, how):
        if self.process:
            self.process.send_signal(how)
            self.process.communicate()
        self.process = None


class Program:
    """Like Netsplit's clients, it subscribes whenever the broker has no session for it."""

    def __init__(self, spec, broker):
        self.spec, self.broker, self.name = spec, broker, spec['name']
        self.is_five = spec['version'] == '5'
        self.published = 0
        self.client = None
        self.frozen = []

    def say(self, text):
        seen.append(f'{step_number} {self.name} {text}')

    def start(self):
        spec = self.spec
        self.subscriptions = {spec['filter']: spec['qos']} if spec['filter'] else {}
        self.untold, self.unsent, self.released, self.sure, self.held = [], [], [], set(), set()
        self.is_connected = self.is_leaving = False
        options = dict(protocol=paho.MQTTv5) if self.is_five else dict(clean_session=spec['clean'])
        self.client = paho.Client(
            paho.CallbackAPIVersion.VERSION2, spec['clientId'], transport='unix', manual_ack=True, **options
        )
        self.client.max_inflight_messages_set(case['broker']['max_inflight_messages'])
        for event in ['connect', 'disconnect', 'message', 'publish', 'unsubscribe', 'log']:
            setattr(self.client, f'on_{event}', getattr(self, f'on_{event}'))
        # With this callback paho writes only in loop_write, so no failed write keeps it from reading what has come.
        self.client.on_socket_register_write = lambda *_: None
        if will := spec['will']:
            delay = Properties(PacketTypes.WILLMESSAGE)
            delay.WillDelayInterval = will['delaySeconds']
            payload = f'{self.name} 0'
            self.client.will_set(f'will/{self.name}', payload, will['qos'], will['retain'], delay if self.is_five else None)
        self.connect()

    def connect(self):
        if self.client.socket():
            return
        properties = Properties(PacketTypes.CONNECT)
        properties.SessionExpiryInterval = self.spec['expirySeconds']
        if self.spec['receiveMaximum'] < 65535:
            properties.ReceiveMaximum = self.spec['receiveMaximum']
        options = dict(clean_start=self.spec['clean'], properties=properties) if self.is_five else {}
        self.is_leaving = False
        self.client.connect(self.broker.socket, keepalive=600, **options)
        self.serve_until(lambda: self.is_connected)
        while self.unsent:
            self.send(*self.unsent.pop(0))

    def on_connect(self, client, _data, flags, _reason, _properties):
        self.is_connected = True
        self.say('resumed' if flags.session_present else 'connected')
        if not flags.session_present:
            self.held.clear()
        changes = self.untold if flags.session_present else list(self.subscriptions.items())
        self.untold = []
        for topic, qos in changes:
            self.change(topic, qos)

    def on_disconnect(self, *_arguments):
        if self.is_connected and not self.is_leaving:
            self.say('closed')
        self.is_connected = False

    def on_message(self, client, _data, message):
        origin, number = message.payload.decode().split() if message.payload else ('-', '-')
        flags = ('retained' if message.retain else 'live') + (' dup' if message.dup and message.qos == 1 else '')
        self.say(f'got {origin} q{message.qos} {message.topic} {number} {flags}')
        if self.spec['stalls']:
            self.held.add(message.mid)
            return
        if self.spec['resultTopic']:
            topic = self.spec['resultTopic'].replace('%c', self.name)
            self.publish(topic, 'x', self.spec['qos'], False)
        if message.qos == 1:
            client.ack(message.mid, 1)

    def on_log(self, _client, _data, _level, text):
        # With manual acknowledgements paho leaves every PUBREL to the program, also one for a forgotten message.
        if text.startswith('Received PUBREL'):
            self.released.append(int(text.split('Mid: ')[1].rstrip(')')))

    def on_publish(self, _client, _data, mid, _reason, _properties):
        if mid in self.sure:
            self.say('confirmed')

    def on_unsubscribe(self, _client, _data, mid, _reasons, _properties):
        self.answered = mid

    def publish(self, topic, text, qos, retain):
        self.published += 1
        message = (topic, text and f'{self.name} {self.published}', qos, retain)
        if self.is_connected:
            self.send(*message)
        elif qos > 0:
            # What paho queues itself, it sends after connecting without regard to the broker's Receive Maximum.
            self.unsent.append(message)

    def send(self, topic, payload, qos, retain):
        mid = self.client.publish(topic, payload, qos, retain).mid
        if qos > 0:
            self.sure.add(mid)

    def change(self, topic, qos):
        """Subscribes, or unsubscribes where no quality of service is given."""
        self.subscriptions.pop(topic, None)
        if qos is not None:
            self.subscriptions[topic] = qos
        if not self.is_connected:
            self.untold.append((topic, qos))
        elif qos is None:
            self.client.unsubscribe(topic)
        else:
            self.client.subscribe(topic, qos)

    def disconnect(self):
        self.is_leaving = True
        self.client.disconnect()
        self.client.loop_write()
        self.is_connected = False

    def kill(self):
        if self.client.socket():
            self.client.socket().shutdown(socket.SHUT_RDWR)
        self.freeze()

    def freeze(self):
        self.frozen.append(self.client)
        self.client = None

    def is_readable(self, seconds):
        return bool(select.select([self.client.socket()], [], [], seconds)[0])

    def serve_until(self, is_done):
        while self.client.socket() and not is_done():
            if not self.is_readable(0):
                self.client.loop_write()
            if self.client.socket() and not self.is_readable(30):
                raise RuntimeError('mosquitto does not answer')
            self.client.loop_read()
            while self.released:
                if (mid := self.released.pop(0)) not in self.held:
                    self.client.ack(mid, 2)

    def round_trip(self):
        if not self.client or not self.client.socket():
            return
        self.answered = None
        _, mid = self.client.unsubscribe('nothing')
        self.serve_until(lambda: self.answered == mid)


def settle(programs):
    """A message with QoS 2 takes two round trips on each side of the broker before a program sees it."""
    quiet = 0
    while quiet < 5:
        before = len(seen)
        for each in programs:
            each.round_trip()
        quiet = quiet + 1 if len(seen) == before else 0


def act(step, broker, programs):
    kind, client = step['kind'], programs.get(step['node'])
    if kind == 'wait':
        time.sleep(wait_seconds)
    elif not client:
        broker.start() if kind == 'start' else broker.end(signal.SIGKILL if kind == 'kill' else signal.SIGTERM)
    elif kind == 'publish':
        client.publish(step['topic'], step['text'], step['qos'], step['retain'])
    elif kind in ('subscribe', 'unsubscribe'):
        client.change(step['filter'], step.get('qos'))
    elif kind == 'stop':
        client.disconnect()
        client.kill()
    else:
        getattr(client, kind)()


with tempfile.TemporaryDirectory() as folder:
    broker = Broker(folder)
    programs = {spec['name']: Program(spec, broker) for spec in case['clients']}
    try:
        broker.start()
        for step_number, step in enumerate(case['steps']):
            act(step, broker, programs)
            settle(programs.values())
    finally:
        broker.end(signal.SIGKILL)
print(json.dumps(seen))
