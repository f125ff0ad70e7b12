"""Returns each packet of a TUN device after a latency and at a bandwidth. Not every kernel has netem."""
import collections
import fcntl
import os
import select
import struct
import sys
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000

name, latency_s, bits_per_s = sys.argv[1], float(sys.argv[2]), float(sys.argv[3])
device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", name.encode(), IFF_TUN | IFF_NO_PI))
print("ready", flush=True)

packets = collections.deque()
sent_at = 0
while True:
    wait = max(0, packets[0][0] - time.monotonic()) if packets else None
    if select.select([device], [], [], wait)[0]:
        packet = os.read(device, 65536)
        sent_at = max(sent_at, time.monotonic()) + 8 * len(packet) / bits_per_s
        packets.append((sent_at + latency_s, packet))
    while packets and packets[0][0] <= time.monotonic():
        os.write(device, packets.popleft()[1])
