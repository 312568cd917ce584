"""Fills the volumes of a pod."""
import base64
import tempfile
from pathlib import Path

from api import NAMESPACE, Json, call


def files_of(source: Json, pod: Json) -> dict[str, bytes]:
    """The files of a volume, or of one source of a projected volume."""
    if "projected" in source:
        return {name: data for one in source["projected"]["sources"] for name, data in files_of(one, pod).items()}
    if "configMap" in source:
        found = call("configmaps/" + source["configMap"]["name"])
        return {name: text.encode() for name, text in found.get("data", {}).items()} | decoded(found.get("binaryData", {}))
    if "secret" in source:
        return decoded(call("secrets/" + source["secret"]["secretName"]).get("data", {}))
    if "serviceAccountToken" in source:
        issued = call(f"serviceaccounts/{pod['spec']['serviceAccountName']}/token", "POST", {"spec": {}})
        return {"token": issued["status"]["token"].encode()} if issued else {}
    return {item["path"]: field(item["fieldRef"], pod).encode() for item in source.get("downwardAPI", {}).get("items", [])}


def decoded(data: dict[str, str]) -> dict[str, bytes]:
    return {name: base64.b64decode(text) for name, text in data.items()}


def field(reference: Json, pod: Json) -> str:
    known = {f"metadata.{kind}['{key}']": value for kind in ("annotations", "labels") for key, value in pod["metadata"].get(kind, {}).items()}
    return str((known | {"metadata.name": pod["metadata"]["name"], "metadata.namespace": NAMESPACE}).get(reference["fieldPath"], ""))


def project(folder: Path, files: dict[str, bytes]) -> None:
    """Replaces all files in one step, through the link ..data, as a kubelet does."""
    data = folder / "..data"
    if files == {file.name: file.read_bytes() for file in data.glob("*")}:
        return
    version = Path(tempfile.mkdtemp(prefix="..", dir=folder))
    version.chmod(0o755)
    for name, content in files.items():
        (version / name).write_bytes(content)
    (folder / "..next").symlink_to(version.name)
    (folder / "..next").replace(data)
    links = {link.name for link in folder.glob("[!.]*")}
    for name in links - files.keys():
        (folder / name).unlink()
    for name in files.keys() - links:
        (folder / name).symlink_to(f"..data/{name}")
