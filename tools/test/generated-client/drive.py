"""Drives a cluster of one through a generated client: drive.py URL FREE_PORT, with COVEY_TOKEN set.

Every request is built and every response is parsed by the generated code, in the package covey_client.
"""

import hashlib
import importlib
import io
import json
import os
import pkgutil
import shutil
import sys
import tempfile
import time
import traceback
from pathlib import Path

from covey_client import AuthenticatedClient, api, models
from covey_client.types import File

PUBLIC_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"
MEBIBYTE = 1 << 20
PORT = int(sys.argv[2])
LABELS = {"labels": {"team": "a"}}

CLIENT = AuthenticatedClient(sys.argv[1], token=os.environ["COVEY_TOKEN"], verify_ssl=False, timeout=120)
OPERATIONS = {
    operation.name: f"{api.__name__}.{tag.name}.{operation.name}"
    for tag in pkgutil.iter_modules(api.__path__)
    for operation in pkgutil.iter_modules([f"{api.__path__[0]}/{tag.name}"])
}
called = set()


def call(operation, *path, status=200, **parameters):
    """Returns the parsed response, which must have kept all that the server sent."""
    called.add(operation)
    module = importlib.import_module(OPERATIONS[operation])
    response = module.sync_detailed(*path, client=CLIENT, **parameters)
    assert response.status_code == status, (operation, response.status_code, response.content)
    assert (response.parsed is None) == (not response.content), (operation, response.content)
    if hasattr(response.parsed, "to_dict"):
        lost = list(differences(json.loads(response.content), response.parsed.to_dict(), operation))
        assert not lost, lost
    return response.parsed


def differences(sent, parsed, place):
    if isinstance(sent, dict) and isinstance(parsed, dict):
        for key, value in sent.items():
            yield from differences(value, parsed.get(key, "(dropped)"), f"{place}.{key}")
    elif isinstance(sent, list) and isinstance(parsed, list):
        for one, other in zip(sent, parsed, strict=True):
            yield from differences(one, other, place + "[]")
    # Python writes the same instant in another way.
    elif sent != parsed and not (str(sent).endswith("Z") and str(sent)[:19] == str(parsed)[:19]):
        yield place, sent, parsed


def request(model, **fields):
    return getattr(models, model + "Request").from_dict(fields)


def plan(operation, *path, **parameters):
    answer = call(operation, *path, plan=True, **parameters)
    assert isinstance(answer, models.Plan), (operation, answer)
    return answer


def write(operation, *path, **parameters):
    """Sends a dry run, and then the write."""
    plan(operation, *path, **(parameters | {"status": 200}))
    return call(operation, *path, **parameters)


def wait_for(what, condition):
    end = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < end, "timed out waiting for " + what
        time.sleep(0.5)


class Kind:
    """The usual operations of a kind. Flags go to its create and bulk requests."""

    def __init__(self, word, plural=None, **flags):
        self.word, self.plural, self.flags = word, plural or word + "s", flags

    def create(self, model, name, **fields):
        made = write("create_" + self.word, status=201, body=request(model, name=name, **fields), **self.flags)
        self.read(made.name, made.id)
        return made

    def read(self, name, identifier):
        assert [each.id for each in call("list_" + self.plural, filter_="name=" + name).items] == [identifier]
        assert call("get_" + self.word, name).id == identifier

    def update(self, model, name):
        body = request(model, **LABELS)
        assert write("update_" + self.word, name, body=body).labels["team"] == "a"
        assert call("update_" + self.word, name, body=body, if_match='"1"', status=412).status == 412
        self.bulk("update", filter_="labels.team=a", body={"labels": {"team": "b"}})
        assert call("get_" + self.word, name).labels["team"] == "b"

    def bulk(self, action, filter_, dry_runs=(True, False), **fields):
        body = request("Bulk", action=action, filter=filter_, **fields)
        for dry_run in dry_runs:
            result = call("bulk_" + self.plural, body=body, plan=dry_run, **self.flags)
            assert (result.changed, result.failed) == (1, 0), result

    def delete(self, name):
        self.bulk("delete", "name=" + name, dry_runs=[True])
        write("delete_" + self.word, name, status=204)
        assert call("get_" + self.word, name, status=404).code == "not_found"


def simple_kinds():
    for word, fields in {
        "route": {},
        "split_list": {"domains": ["example.org"]},
        "exit": {"proxy": "socks5://127.0.0.1:9", "allTraffic": True},
        "plan": {"reset": "monthly"},
        "user": {"expiresAt": "2099-01-01T00:00:00Z"},
        "flavor": {"memoryBytes": 64 * MEBIBYTE},
        "keypair": {"publicKey": PUBLIC_KEY},
        "network": {},
        "secret": {"value": "hush"},
        "webhook": {"url": "http://127.0.0.1:9/events", "secret": "whsec_" + "c2VjcmV0" * 4},
    }.items():
        kind = Kind(word)
        kind.create("Create" + word.title().replace("_", ""), "one", **fields)
        kind.update("Update" + word.title().replace("_", ""), "one")
        kind.delete("one")


def panels():
    kind = Kind("panel")
    kind.create("Panel", "one", software="xui")
    kind.update("Panel", "one")
    kind.delete("one")


def nodes():
    wait_for("the node", lambda: call("list_nodes").items[0].status.state == "Ready")
    node = call("list_nodes").items[0]
    Kind("node").read(node.name, node.id)
    Kind("node").update("UpdateNode", node.name)
    plan("drain_node", node.name)
    assert plan("delete_node", node.name).refusal.code
    assert plan("delete_master", node.name).refusal.code
    assert plan("delete_own_cluster").removes


def inbounds():
    kind = Kind("inbound", force=True)
    node = call("list_nodes").items[0].id
    kind.create("CreateInbound", "one", node=node, port=PORT, masquerade="www.example.com")
    kind.update("UpdateInbound", "one")
    Kind("user").create("CreateUser", "anna")
    write("reset_user", "anna")
    call("get_user_link", "anna")
    assert "<svg" in call("get_user_qr", "anna")
    kind.delete("one")


def upload_image(name):
    content = name.encode().ljust(4096)
    digest = hashlib.sha256(content).hexdigest()
    Kind("image").create("CreateImage", name, digest=digest, bytes=len(content), layout="raw")
    call("set_image_content", name, offset=0, body=File(io.BytesIO(content)))


def images():
    upload_image("unused")
    Kind("image").delete("unused")


def instances():
    """No worker is in the instance's zone, so nothing has to run it."""
    upload_image("disk")
    kind = Kind("instance")
    kind.create("CreateInstance", "one", image="disk", memoryBytes=256 * MEBIBYTE, zone="nowhere")
    kind.update("UpdateInstance", "one")
    kind.bulk("delete", "name=one", dry_runs=[True])
    write("delete_instance", "one", status=204, destroy_data=True)


def volumes():
    kind = Kind("volume")
    kind.create("CreateVolume", "one", bytes=64 * MEBIBYTE)
    write("update_volume", "one", body=request("UpdateVolume", bytes=128 * MEBIBYTE))
    kind.bulk("delete", "name=one", dry_runs=[True])
    write("delete_volume", "one", status=204)


def pools():
    with tempfile.TemporaryDirectory(dir=Path.home()) as directory:
        body = request("CreatePool", name="one", driver="directory", source=directory)
        started = write("create_pool", status=202, body=body)
        wait_for("the pool", lambda: call("get_operation", started.id).status.state in ("Succeeded", "Failed"))
        Kind("pool").read("one", call("get_pool", "one").id)
        Kind("pool").delete("one")


def repositories():
    if not shutil.which("restic"):  # The worker needs it to open one.
        call("bulk_backup_repositories", body=request("Bulk", action="delete", filter="name=none"))
        return
    with tempfile.TemporaryDirectory(dir=Path.home()) as directory:
        kind = Kind("backup_repository", "backup_repositories")
        made = kind.create("AddRepository", "one", to=directory, passphrase="long enough")
        kind.update("ScheduleRepository", "one")
        changed = write("update_backup_repository", made.id, body=request("ScheduleRepository", keepLast=5))
        assert changed.schedule.keep_last == 5
        assert call("list_backup_repository_backups", made.id).items == []
        assert call("list_backup_repository_contents", made.id).items == []
        kind.delete("one")


def clouds():
    """Adding a cloud needs one that answers."""
    assert call("get_cloud", "none", status=404).code == "not_found"
    result = call("bulk_clouds", body=request("Bulk", action="delete", items=[{"name": "none"}]))
    assert result.items[0].problem.code == "not_found"


def clusters():
    write("update_own_cluster", body=request("UpdateOwnCluster", **LABELS))
    upload_image("web")
    Kind("flavor").create("CreateFlavor", "small", memoryBytes=256 * MEBIBYTE)
    body = request("CreateCluster", name="web", image="web", flavor="small", zone="nowhere", port=PORT + 1, **LABELS)
    write("create_cluster", status=202, body=body)
    cluster = next(each for each in call("list_clusters").items if each.name == "web")
    assert call("get_cluster", "web", cluster.id).labels["team"] == "a"
    call("list_cluster_domains", "web", cluster.id)
    assert call("get_cluster_domain", "web", cluster.id, "none", status=404).code == "not_found"
    body = request("Bulk", action="delete", filter="name=none")
    assert not call("bulk_cluster_domains", "web", cluster.id, body=body).items
    assert not call("bulk_domains", body=body).items
    assert not call("list_domains").items
    assert call("get_domain", "none", status=404).code == "not_found"
    write("delete_cluster", "web", cluster.id, status=204)


def access():
    admin = write("create_admin", status=201, body=request("CreateAdmin", name="anna"))
    admin = write("update_admin", admin.id, body=request("UpdateAdmin", name="berta"))
    assert call("get_admin", "berta").id == admin.id
    token = write("create_token", status=201, body=request("CreateToken", name="ci"))
    join_string = write("create_join_string", status=201, body=request("CreateJoinString"))
    for word, made in ("token", token), ("join_string", join_string), ("admin", admin):
        Kind(word).read(made.name, made.id)
        if word != "admin":
            Kind(word).delete(made.name)
    write("create_admin", status=201, body=request("CreateAdmin", name="carl"))
    Kind("admin").delete("carl")
    assert not call("bulk_operations", body=request("Bulk", action="cancel", filter="name=none")).items


def trash():
    user = Kind("user").create("CreateUser", "boris")
    call("delete_user", "boris", status=204)
    (entry,) = (each for each in call("list_trash").items if each.name == "boris")
    assert call("get_trash", entry.id).kind == "user"
    assert call("restore_trash", entry.id, body=request("RestoreFromTrash")).id == user.id
    call("delete_user", "boris", status=204)
    assert call("empty_trash", body=request("EmptyTrash", forever=True)).entries > 0
    assert not call("list_trash").items


def other_reads():
    for word in "clouds loadbalancers operations events audit metrics instance_failures backup_repositories".split():
        call("list_" + word)
    for word in (
        "own_cluster status masters topology time firewall firewall_nodes firewall_macros backups certificates"
        " upgrade config_files config_rules discovery openapi_json"
    ).split():
        call("get_" + word)
    assert call("list_users", limit=0, status=400).code == "invalid"


def every_kind_was_driven():
    missing = {name for name in OPERATIONS if name.startswith("bulk_")} - called
    assert not missing, missing


def main():
    failed = False
    steps = [nodes, simple_kinds, inbounds, images, instances, volumes, pools, repositories, clouds, clusters, access]
    for step in steps + [panels, trash, other_reads, every_kind_was_driven]:
        try:
            step()
        except Exception:  # The other steps still tell something.
            traceback.print_exc()
            failed = True
    sys.exit(failed)


main()
