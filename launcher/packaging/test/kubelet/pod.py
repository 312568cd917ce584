"""Runs the first container of a pod from the image's file system, in namespaces of its own."""
import contextlib
import itertools
import json
import os
import re
import signal
import subprocess
import threading
import time
from pathlib import Path

import volumes
from api import DIRECT, HOST, NAMESPACE, Json, call

ASSIGNED_ID = 1000680000  # as OpenShift picks one
REFRESH_SECONDS = 20
IMAGE = json.loads(Path("tar", json.loads(Path("tar/manifest.json").read_text())[0]["Config"]).read_text())["config"]

numbers = itertools.count(2)
addresses = {"localhost": "127.0.0.1"}
naming = threading.Lock()


def shell(line: str) -> None:
    subprocess.run(["sh", "-ec", line], check=True)


class Pod:
    """Owned by the thread that calls run; the others read it, and replace its object."""

    def __init__(self, first: Json) -> None:
        self.object = first
        self.name: str = first["metadata"]["name"]
        self.container: Json = first["spec"]["containers"][0]
        self.number = next(numbers)
        self.address = f"10.88.0.{self.number}"
        self.folder = Path(f"pods/{self.number}").absolute()
        self.log = Path(f"{self.name}.{self.number}.log")
        security = first["spec"]["securityContext"]
        self.group = security.get("fsGroup", ASSIGNED_ID)
        self.as_user = [f"--setuid={security.get('runAsUser', ASSIGNED_ID)}", f"--setgid={self.group}"]
        self.variables: dict[str, str] = {}
        self.pid = 0
        self.restarts = 0
        self.last_state: Json = {}
        self.reported: Json = {}
        self.refreshed: object = None

    def run(self) -> None:
        self.connect()
        self.mount()
        while True:
            status = self.serve()
            ended = {"terminated": {"exitCode": status, "message": self.log.read_text()[-2000:]}}
            if self.object["spec"]["restartPolicy"] == "Never":
                self.report("Failed" if status else "Succeeded", ended)
                break
            if not self.is_deleted():
                self.restarts += 1
                self.last_state = ended
                self.report("Running", {"waiting": {"reason": "CrashLoopBackOff"}})
                time.sleep(5)
            if self.is_deleted():
                break
        shell(f"ip link delete veth{self.number}; umount -Rl {self.folder}/root")
        while not self.is_deleted():
            time.sleep(0.5)
        call("pods/" + self.name, "DELETE", {"gracePeriodSeconds": 0, "preconditions": {"uid": self.object["metadata"]["uid"]}})

    def is_deleted(self) -> bool:
        return "deletionTimestamp" in self.object["metadata"]

    def connect(self) -> None:
        space = f"pod{self.number}"
        with naming:
            shell(f"""ip netns add {space}; ip link add veth{self.number} master bridge0 up type veth peer name eth0 netns {space}
                ip -n {space} address add {self.address}/24 dev eth0; ip -n {space} link set eth0 up; ip -n {space} link set lo up""")
            addresses[f"{self.name}.{self.object['spec'].get('subdomain')}.{NAMESPACE}.svc.cluster.local {self.name}"] = self.address
            with open("hosts", "r+") as hosts:  # never shorter, so that a reader finds no empty file
                hosts.write("".join(f"{address:15} {names}\n" for names, address in addresses.items()))

    def mount(self) -> None:
        root = self.folder / "root"
        shell(f"""mkdir -p {root} {root}.upper {root}.work
            mount -t overlay -o lowerdir=$PWD/image,upperdir={root}.upper,workdir={root}.work overlay {root}
            mkdir {root}/dev {root}/proc; mount --rbind devices {root}/dev
            touch {root}/etc/hosts; mount --bind hosts {root}/etc/hosts""")
        sources = {volume["name"]: volume for volume in self.object["spec"]["volumes"]}
        for mount in self.container["volumeMounts"]:
            folder, target = self.folder / mount["name"], f"{root}{mount['mountPath']}"
            if claim := sources[mount["name"]].get("persistentVolumeClaim"):
                disk = call("persistentvolumeclaims/" + claim["claimName"])["spec"]["volumeName"]
                folder = Path(call("/api/v1/persistentvolumes/" + disk)["spec"]["hostPath"]["path"])
            shell(f"mkdir -p {folder} {target}; chgrp -hR {self.group} {folder}; chmod -R g+w {folder}; chmod g+s {folder}")
            shell(f"mount --bind {'-r' if mount.get('readOnly') else ''} {folder} {target}")
        shell(f"mount -o remount,bind,ro {root}")

    def refresh(self) -> None:
        """A kubelet does so now and then, and when the pod changes."""
        now = self.object
        occasion = (now["metadata"].get("annotations"), time.monotonic() // REFRESH_SECONDS)
        if occasion != self.refreshed:
            self.refreshed = occasion
            for volume in now["spec"]["volumes"]:
                volumes.project(self.folder / volume["name"], volumes.files_of(volume, now))

    def environment(self) -> dict[str, str]:
        known = dict(entry.split("=", 1) for entry in IMAGE["Env"]) | {"KUBERNETES_SERVICE_HOST": HOST, "KUBERNETES_SERVICE_PORT": "6443"}
        for source in self.container.get("envFrom", []):
            secret = volumes.files_of({"secret": {"secretName": source["secretRef"]["name"]}}, self.object)
            known |= {name: value.decode() for name, value in secret.items()}
        for one in self.container.get("env", []):
            value = volumes.field(one["valueFrom"]["fieldRef"], self.object) if "valueFrom" in one else one["value"]
            known[one["name"]] = re.sub(r"\$\((\w+)\)", lambda reference: known.get(reference[1], reference[0]), value)
        return known

    def serve(self) -> int:
        """Runs the container to its end, and returns its status."""
        self.refresh()
        self.variables = self.environment()
        command = ["nsenter", f"--net=/run/netns/pod{self.number}", "unshare", "--uts", "sh", "-c", 'hostname "$0" && exec "$@"', self.name]
        command += ["unshare", "--pid", "--fork", "--mount-proc", f"--root={self.folder}/root", "--wd=" + IMAGE["WorkingDir"], *self.as_user]
        with self.log.open("a") as log:
            process = subprocess.Popen(command + self.container.get("command", IMAGE["Cmd"]), env=self.variables, stdout=log, stderr=log)
        self.pid = process.pid
        while process.poll() is None:
            time.sleep(0.5)
            if self.is_deleted():
                self.stop(process)
            else:
                self.refresh()
                self.report("Running", {"running": {}}, self.passes("livenessProbe") and self.passes("readinessProbe"))
        return process.returncode

    def stop(self, process: subprocess.Popen[bytes]) -> None:
        with contextlib.suppress(IndexError, OSError), self.log.open("a") as log:  # it may end by itself
            if hook := self.container.get("lifecycle"):
                subprocess.run(self.inside(hook["preStop"]["exec"]["command"]), env=self.variables, stdout=log, stderr=log, check=False)
            os.kill(self.first_process(), signal.SIGTERM)
        process.wait()

    def first_process(self) -> int:
        return int(Path(f"/proc/{self.pid}/task/{self.pid}/children").read_text().split()[0])

    def inside(self, command: list[str]) -> list[str]:
        return ["nsenter", f"--target={self.first_process()}", "--net", "--pid", "--uts", "--mount", "--root", "--wd", *self.as_user, *command]

    def passes(self, probe: str) -> bool:
        if probe not in self.container:
            return True
        get = self.container[probe]["httpGet"]
        port = next(one["containerPort"] for one in self.container["ports"] if one["name"] == get["port"])
        try:
            with DIRECT.open(f"http://{self.address}:{port}{get['path']}", timeout=self.container[probe]["timeoutSeconds"]):
                return True
        except OSError:
            return False

    def report(self, phase: str, state: Json, is_ready: bool = False) -> None:
        container = {"name": self.container["name"], "state": state, "lastState": self.last_state, "restartCount": self.restarts}
        status = {
            "phase": phase,
            "podIP": self.address,
            "conditions": [{"type": "Ready", "status": str(is_ready)}],
            "containerStatuses": [container | {"ready": is_ready}],
        }
        if status != self.reported:
            self.reported = status
            call(f"pods/{self.name}/status", "PATCH", {"status": status})
