"""Starts proxies and silences addresses. In Node, starting a program would delay the cases that are playing.

Each line of the input is a command in JSON, and is confirmed by an empty line.
"""
import json
import socket
import subprocess
import sys
import tempfile

proxy = None
silenced = {}


def start(program, config):
    global proxy
    with open(f"{folder}/config", "w") as file:
        file.write(config.replace("FOLDER", folder))
    proxy = subprocess.Popen([*program, f"{folder}/config"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)


def silence(host, port):
    """Like a machine without power: Linux drops a SYN when the backlog is full."""
    listener, filler = socket.create_server((host, port), backlog=0), socket.socket()
    filler.setblocking(False)
    filler.connect_ex((host, port))
    silenced[host, port] = [listener, filler]


def release(host, port):
    for one in silenced.pop((host, port)):
        one.close()


def stop():
    if proxy:
        proxy.kill()
        proxy.wait()
    for address in list(silenced):
        release(*address)


with tempfile.TemporaryDirectory(prefix="netsplit-") as folder:
    try:
        for line in sys.stdin:
            name, *arguments = json.loads(line)
            {"start": start, "silence": silence, "release": release, "stop": stop}[name](*arguments)
            print(flush=True)
    finally:
        stop()
