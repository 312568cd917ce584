"""usage: delay.py TAP TAP MILLISECONDS

A proxy for Ethernet frames. Creates two interfaces, and passes each frame from one to the other after a delay.
"""
import collections
import fcntl
import os
import select
import struct
import sys
import time

TUNSETIFF = 0x400454CA
IFF_TAP = 0x0002
IFF_NO_PI = 0x1000


def create_tap(name):
    tap = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP | IFF_NO_PI))
    return tap


def relay(left, right, delay_seconds):
    frames = collections.deque()  # bounded by the TCP windows
    while True:
        timeout = max(0, frames[0][0] - time.monotonic()) if frames else None
        for source in select.select([left, right], [], [], timeout)[0]:
            target = right if source == left else left
            frames.append((time.monotonic() + delay_seconds, target, os.read(source, 65536)))
        while frames and frames[0][0] <= time.monotonic():
            _, target, frame = frames.popleft()
            try:
                os.write(target, frame)
            except OSError:
                pass  # the interface is not up yet


if __name__ == "__main__":
    taps = [create_tap(name) for name in sys.argv[1:3]]
    print("ready", flush=True)
    relay(*taps, int(sys.argv[3]) / 1000)
