"""Runs one case (cases.ts) with libzmq, one process for each program, and prints what the programs saw.

Usage: drive.py CASE LARGE BUFFER_BYTES
Time is virtual: this script tells a program when its work is done, and goes on when all their threads sleep.
"""
import ctypes, errno, glob, json, multiprocessing, os, signal, sys, threading, time

import zmq

case, large, buffer_bytes = json.loads(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])
options = case['options']
specs = {spec['name']: spec for spec in case['programs']}
SENDER, READER = options['pattern'].split('/')
IS_LARGE = options['messageBytes'] == large
PR_SET_PDEATHSIG = 1
RECONNECT_MS = 10
MEETING_MS = 1000
GRACE_MS = 30_000
# Each run has a loopback address of its own, and each socket a port below those that Linux hands out.
HOST = '127.{}.{}.{}'.format(*(64 + os.getpid() // 65536, os.getpid() // 256 % 256, os.getpid() % 256))


def address(name, sends):
    return f'tcp://{HOST}:{21000 + 2 * list(specs).index(name) + sends}'


class Program:
    """Runs in a process of its own. `poll` does whatever needs no waiting, and returns what has happened."""

    def __init__(self, spec, made):
        self.spec, self.made, self.news = spec, made, []
        self.context = zmq.Context()
        self.blocked, self.task, self.awaited, self.phase = [], None, None, 'open'
        self.input = self.open(False, spec['upstream'])
        self.output = self.open(True, spec['downstream'])

    def open(self, sends, peers):
        if not peers:
            return None
        kind = SENDER if sends else READER
        socket = self.context.socket(getattr(zmq, kind))
        own = dict(REQ=['REQ_RELAXED', 'REQ_CORRELATE'], ROUTER=['ROUTER_MANDATORY']).get(kind, [])
        # A SUB keeps its default LINGER of 0, or it would wait for its subscriptions to leave.
        for name in ['SNDHWM', 'RCVHWM', 'SNDBUF', 'IMMEDIATE', *own, *['LINGER'] * (kind != 'SUB')]:
            socket.set(getattr(zmq, name), int(options[name]))
        socket.reconnect_ivl = RECONNECT_MS
        if IS_LARGE:
            socket.rcvbuf = buffer_bytes
        if kind == 'SUB':
            socket.subscribe(self.spec['prefix'])
        if dict(producers=sends, consumers=not sends, ends=self.spec['role'] != 'worker')[options['binds']]:
            socket.bind(address(self.spec['name'], sends))
        else:
            for peer in peers:
                socket.connect(address(peer, not sends))
        return socket

    def send(self, key):
        self.made += 1
        self.blocked.append((key, self.made))

    def subscribe(self, prefix):
        self.input.subscribe(prefix)

    def unsubscribe(self, prefix):
        self.input.unsubscribe(prefix)

    def finish(self, _=None):
        if self.output:
            self.send(self.task[-1].split(b' ')[0].decode())
        else:
            self.complete()

    def complete(self):
        _, origin, number, _ = self.task[-1].decode().split(' ', 3)
        self.news.append(f'handled {origin} {number}')
        if READER in ('REP', 'ROUTER'):
            # Asking for the events makes the socket take note of lost connections, as the passing of real time does.
            self.input.get(zmq.EVENTS)
            try:
                self.input.send_multipart(self.task, zmq.DONTWAIT)
            except zmq.ZMQError as error:
                self.news.append(errno.errorcode[error.errno])
        self.task = None

    def stop(self, _=None):
        self.phase = 'stopping'
        if self.blocked:
            self.blocked, self.task = [], None

    def close(self, _=None):
        if self.phase != 'stopping' or self.task and not self.blocked:
            return
        self.phase = 'lingering'
        self.news.append('closed')
        for socket in filter(None, [self.input, self.output]):
            socket.close()
        self.ending = threading.Thread(target=self.context.term)
        self.ending.start()

    def read_answers(self):
        while SENDER in ('REQ', 'DEALER') and self.output.events & zmq.POLLIN:
            try:
                number = int(self.output.recv_multipart(zmq.DONTWAIT)[-1].split(b' ')[2])
            except zmq.Again:
                continue
            self.news.append(f'answered {number}' + ('' if self.awaited in (None, number) else f' for {self.awaited}'))

    def send_blocked(self):
        while self.blocked and self.output.events & zmq.POLLOUT:
            key, number = self.blocked.pop(0)
            body = f'{key} {self.spec["name"]} {number} '.encode().ljust(options['messageBytes'], b'.')
            self.output.send_multipart([b''] * (SENDER == 'DEALER') + [body], zmq.DONTWAIT)
            self.news.append(f'sent {number}')
            self.awaited = number if SENDER == 'REQ' else None
            if self.task:
                self.complete()

    def poll(self, _=None):
        if self.phase in ('open', 'stopping'):
            if self.output:
                self.read_answers()
                self.send_blocked()
            if self.phase == 'open' and self.input and not self.task and self.input.events & zmq.POLLIN:
                self.task = self.input.recv_multipart()
                self.news.append('began')
        elif self.phase == 'lingering' and not self.ending.is_alive():
            self.phase = 'ended'
            self.news.append('exited')


def serve(spec, made, channel):
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    program = Program(spec, made)
    while True:
        kind, argument = channel.recv()
        if program.phase in ('open', 'stopping'):
            getattr(program, kind)(argument)
        program.poll()
        channel.send((program.news, program.made))
        program.news = []


class Run:
    def __init__(self):
        self.processes, self.channels, self.paused = {}, {}, set()
        self.made = dict.fromkeys(specs, 0)
        self.due, self.deadlines, self.now, self.step, self.seen = {}, {}, 0, 0, []

    def tell(self, name, kind, argument=None):
        self.channels[name].send((kind, argument))
        news, self.made[name] = self.channels[name].recv()
        if 'began' in news:
            self.due[name] = self.now + specs[name]['handlingMs']
        self.seen += [f'{self.step} {name} {text}' for text in news if text not in ('began', 'closed')]
        return news

    def statuses(self):
        """The status of each thread, which counts how often it has gone to sleep; None while one of them runs."""
        statuses = []
        for process in self.processes.values():
            for path in glob.glob(f'/proc/{process.pid}/task/*/status'):
                try:
                    with open(path) as file:
                        statuses.append(file.read())
                except OSError:
                    return None
        return None if any('State:\tR' in status for status in statuses) else statuses

    def settle(self, seconds=0):
        """On loopback a packet wakes its receiver at once. Only timers need real time: reconnection, delayed ACKs."""
        quiet = 0
        while quiet < 3:
            time.sleep(max(seconds, 0.02 * IS_LARGE))
            while (before := self.statuses()) is None or before != self.statuses():
                time.sleep(0.001)
            news = [self.tell(name, 'poll') for name in self.processes if name not in self.paused]
            # A program closes only after its peers have read its last message.
            if not any(news):
                news = [self.tell(name, 'close') for name in self.deadlines if name not in self.paused]
            quiet = 0 if any(news) else quiet + 1

    def advance(self, until):
        while self.due and min(self.due.values()) <= until:
            name = min(self.due, key=self.due.get)
            self.now = self.due.pop(name)
            self.tell(name, 'finish')
            self.settle()
        self.now = until
        for name in [name for name, deadline in self.deadlines.items() if deadline <= until]:
            self.kill(name)

    def start(self, name, meets):
        self.paused = set(meets) & set(self.processes)
        for peer in self.paused:
            os.kill(self.processes[peer].pid, signal.SIGSTOP)
            os.waitpid(self.processes[peer].pid, os.WUNTRACED)
        self.channels[name], channel = multiprocessing.Pipe()
        self.processes[name] = multiprocessing.Process(target=serve, args=(specs[name], self.made[name], channel))
        self.processes[name].start()
        self.tell(name, 'poll')
        for peer in meets:
            if peer in self.processes:
                self.paused.remove(peer)
                os.kill(self.processes[peer].pid, signal.SIGCONT)
                self.settle(2 * RECONNECT_MS / 1000)
            self.advance(self.now + MEETING_MS)

    def kill(self, name):
        if process := self.processes.pop(name, None):
            process.kill()
            process.join()
        self.deadlines.pop(name, None)
        self.due.pop(name, None)

    def take(self, number, step):
        self.advance(step['atMs'])
        self.step, name, kind = number, step['node'], step['kind']
        if kind == 'start':
            self.start(name, step['meets'])
        elif kind == 'kill':
            self.kill(name)
        else:
            if kind == 'stop':
                self.deadlines[name] = self.now + GRACE_MS
            self.tell(name, kind, step.get('key', step.get('prefix')))
        self.settle()


run = Run()
try:
    for number, step in enumerate(case['steps']):
        run.take(number, step)
    run.advance(float('inf'))
finally:
    for name in list(run.processes):
        run.kill(name)
print(json.dumps(run.seen))
