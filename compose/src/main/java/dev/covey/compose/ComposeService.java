package dev.covey.compose;

import dev.covey.model.ShellWords;
import dev.covey.model.elastic.ProjectDefinition.DomainDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDependency;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates one service of a Compose file. Used once. */
final class ComposeService {

    private static final long USUAL_STARTUP_SECONDS = 120;

    /** The keys that other classes read. */
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "image",
            "build",
            "pull_policy",
            "environment",
            "env_file",
            "ports",
            "expose",
            "volumes",
            "tmpfs",
            "secrets",
            "configs",
            "depends_on",
            "links",
            "profiles",
            "networks",
            "network_mode",
            "container_name",
            "scale",
            "cap_add",
            "cap_drop");

    /** Leaving these out can neither lose data nor give a container more than the file asks for. */
    private static final Set<String> IGNORED = Set.of(
            "annotations",
            "attach",
            "blkio_config",
            "cgroup_parent",
            "cpu_count",
            "cpu_percent",
            "cpu_period",
            "cpu_quota",
            "cpu_rt_period",
            "cpu_rt_runtime",
            "cpu_shares",
            "cpuset",
            "develop",
            "dns",
            "dns_opt",
            "dns_search",
            "domainname",
            "external_links",
            "isolation",
            "label_file",
            "labels",
            "logging",
            "mac_address",
            "mem_swappiness",
            "memswap_limit",
            "oom_kill_disable",
            "oom_score_adj",
            "platform",
            "storage_opt",
            "sysctls");

    private static final Set<String> HOST_CAPABILITIES =
            Set.of("ALL", "NET_ADMIN", "SYS_ADMIN", "SYS_MODULE", "SYS_RAWIO", "SYS_TIME");

    private final ComposeProject project;
    private final String name;
    private final ComposeValue definition;
    private final ObjectNode settings = Json.object();

    ComposeService(ComposeProject project, String name, ComposeValue definition) {
        this.project = project;
        this.name = name;
        this.definition = definition;
    }

    /** Returns the value that says how many instances a service has. */
    static ComposeValue replicas(ComposeValue service) {
        return service.get("scale").isSet()
                ? service.get("scale")
                : service.get("deploy").get("replicas");
    }

    /**
     * Returns the service; empty after a mistake.
     *
     * @param completes whether others wait for it to complete, which makes it a job
     */
    Optional<ServiceDefinition> translate(ComposeNetworks networks, List<ServiceDependency> needs, boolean completes) {
        ComposeValue extension = definition.get(ComposeExtension.KEY);
        boolean job = completes
                || extension.get("job").isTrue()
                || extension.get("cron").isSet();
        settings.put("job", job).put("restartPolicy", "onFailure");
        definition.entries().forEach((key, value) -> {
            if (value.isSet() && !key.startsWith("x-") && !READ_ELSEWHERE.contains(key)) {
                read(key, value);
            }
        });
        if (job) {
            settings.remove("restartPolicy");
        }
        readCapabilities();
        ComposeEnvironment.of(definition, project).forEach(settings.putObject("environment")::put);
        networks.translate(name, definition, settings);
        ComposePorts.translate(project, definition, settings, networks.isInternal(name));
        if (settings.path("restartPolicy").asString("").equals("onFailure") && isServer()) {
            settings.put("restartPolicy", "always");
        }
        ComposeMounts mounts = new ComposeMounts(project, name, definition);
        mounts.tmpfs().forEach(settings.putArray("tmpfs")::add);
        mounts.hostFolders()
                .forEach(folder -> settings.withArrayProperty("hostFolders").add(folder));
        ComposeValue replicas = replicas(definition);
        replicas.require(
                (mounts.volumes().isEmpty() && mounts.hostFolders().isEmpty())
                        || replicas.textOr("1").equals("1"),
                "must be 1 for a service with volumes.");
        settings.put("minSize", replicas.textOr("1"));
        extension.entries().forEach((key, value) -> {
            if (key.matches("kind|name|volumes|environment|files|image|backendNetwork|cloud|provider|vpnRoute")) {
                value.unsupported();
            }
        });
        settings.setAll(new ComposeExtension(project).fields(extension, "domains"));
        settings.putIfAbsent("maxSize", settings.get("minSize"));
        String image = image();
        List<DomainDefinition> domains =
                extension.get("domains").items().stream().map(this::domain).toList();
        return definition.attempt(() -> new ServiceDefinition(
                name, image, "", settings, mounts.volumes(), mounts.files(), domains, needs, completes));
    }

    /** Compose files mean Docker Hub by default, whatever registries a worker's engine would search. */
    private String image() {
        ComposeValue image = definition.get("image");
        definition.require(image.isSet() || definition.get("build").isSet(), "needs an image or a build.");
        return image.isSet()
                ? image.attempt(() -> new ImageReference(image.text()))
                        .map(found -> (found.registry().isPresent() ? "" : "docker.io/") + found.text())
                        .orElse("")
                : "";
    }

    private DomainDefinition domain(ComposeValue domain) {
        String address = domain.orEntry("name").text();
        domain.require(project.publish(address), "has a domain that is given twice.");
        return new DomainDefinition(
                address, domain.isMapping() ? new ComposeExtension(project).fields(domain, "name") : Json.object());
    }

    private void read(String key, ComposeValue value) {
        switch (key) {
            case "command" -> value.words().forEach(settings.putArray("command")::add);
            case "entrypoint" -> readEntrypoint(value);
            case "user" -> settings.put("runAs", value.text());
            case "working_dir" -> settings.put("workingDirectory", value.text());
            case "hostname" -> settings.put("hostname", value.text());
            case "stop_signal" -> settings.put("stopSignal", value.text().toUpperCase(Locale.ROOT));
            case "extra_hosts" -> readExtraHosts(value);
            case "group_add" -> value.names().forEach(settings.putArray("extraGroups")::add);
            case "init" -> settings.put("init", value.isTrue());
            case "read_only" -> settings.put("readOnlyRoot", value.isTrue());
            case "stdin_open", "tty" -> readTerminal(key, value);
            case "shm_size" -> settings.put("sharedMemoryBytes", value.bytes());
            case "ulimits" -> readUlimits(value);
            case "mem_limit" -> limit("memoryBytes", value, ComposeValue::bytes);
            case "mem_reservation" -> limit("memoryReservationBytes", value, ComposeValue::bytes);
            case "cpus" -> limit("cpuMillis", value, ComposeValue::thousandths);
            case "pids_limit" -> readProcessLimit(value);
            case "stop_grace_period" -> settings.put("shutdownSeconds", value.seconds());
            case "healthcheck" -> readHealthCheck(value);
            case "deploy" -> readDeploy(value);
            case "restart" -> readRestart(value);

            default -> checkOther(key, value);
        }
    }

    /** Accepts what asks for what Covey does anyway, warns of what is harmless, and refuses the rest. */
    private static void checkOther(String key, ComposeValue value) {
        switch (key) {
            case "security_opt" -> value.items().forEach(ComposeService::checkSecurityOption);
            case "privileged", "use_api_socket" -> {
                if (value.isTrue()) {
                    value.needsHost("its privileges");
                }
            }
            case "devices", "device_cgroup_rules", "gpus" -> {
                if (!value.items().isEmpty()) {
                    value.needsHost("its devices");
                }
            }
            case "pid", "ipc", "uts", "cgroup", "userns_mode" -> {
                if (value.text().equals("host")) {
                    value.needsHost("its namespaces");
                }
                value.require(
                        value.text().matches("|private|shareable"), "cannot share a namespace with another container.");
            }
            case "runtime" -> {
                if (!value.text().equals("runc")) {
                    value.needsHost("another runtime");
                }
            }
            default -> {
                if (IGNORED.contains(key)) {
                    value.ignore();
                } else {
                    value.unsupported();
                }
            }
        }
    }

    private static void checkSecurityOption(ComposeValue option) {
        if (option.text()
                .matches("(seccomp|apparmor|systempaths)[:=]unconfined|label[:=]disable|no-new-privileges[:=]false")) {
            option.warn("is ignored: the container stays confined.");
        } else {
            option.require(option.text().matches("no-new-privileges([:=]true)?"), "cannot name a profile of its own.");
        }
    }

    /** An empty entry point drops the image's, so the command's first word is the program. */
    private void readEntrypoint(ComposeValue value) {
        List<String> words = value.words().stream()
                .filter(word -> !word.isEmpty() || value.words().size() > 1)
                .toList();
        if (words.isEmpty()) {
            value.require(!definition.get("command").words().isEmpty(), "can be empty only if there is a command.");
            settings.putArray("entrypoint").add("env");
        } else {
            words.forEach(settings.putArray("entrypoint")::add);
        }
    }

    /** Reads a mapping, or a list of NAME=ADDRESS or NAME:ADDRESS. An IPv6 address may have brackets. */
    private void readExtraHosts(ComposeValue hosts) {
        Stream<String> entries = hosts.isMapping()
                ? hosts.entries().entrySet().stream()
                        .flatMap(host -> host.getValue().names().stream().map((host.getKey() + "=")::concat))
                : hosts.names().stream().map(entry -> entry.replaceFirst("\\s*[=:]\\s*", "="));
        entries.map(entry -> entry.replaceFirst("=\\[(.*)]$", "=$1"))
                .distinct()
                .forEach(settings.putArray("extraHosts")::add);
        if (settings.path("extraHosts")
                .valueStream()
                .anyMatch(entry -> entry.asString().endsWith("=host-gateway"))) {
            hosts.warn(
                    "names the worker, whose own programs are closed to containers until an administrator runs: covey cluster update --guest-allow-network ITS-ADDRESS");
        }
    }

    private void readTerminal(String key, ComposeValue value) {
        if (value.isTrue()) {
            settings.put("openStdin", true);
            if (key.equals("tty")) {
                value.warn("keeps standard input open, but gives the container no terminal.");
            }
        }
    }

    /** A server that exits with 0 has not completed anything. A deploy must not replace a working version with it. */
    private boolean isServer() {
        return settings.has("port")
                || settings.has("hostPorts")
                || (!settings.path("healthCommand").asString(HealthCommand.NONE).equals(HealthCommand.NONE)
                        && !definition.get("restart").isSet());
    }

    private void readRestart(ComposeValue value) {
        value.require(
                value.text().matches("|always|unless-stopped|on-failure(:[0-9]+)?|no|false|any|none"),
                "must be always, unless-stopped, on-failure or no.");
        if (value.text().matches("always|unless-stopped|any")) {
            settings.put("restartPolicy", "always");
        } else if (value.text().matches("no|false|none")) {
            settings.put("restartPolicy", "never");
        } else if (value.text().startsWith("on-failure:")) {
            value.warn("has no limit here: a service that fails is always started again.");
        }
    }

    private void readCapabilities() {
        ComposeValue add = definition.get("cap_add");
        List<String> added = ContainerPrivileges.normalized(add.names());
        List<String> dropped =
                ContainerPrivileges.normalized(definition.get("cap_drop").names());
        ArrayNode granted = settings.putArray("capabilities");
        for (String capability : added) {
            if (HOST_CAPABILITIES.contains(capability)) {
                add.needsHost("the capability " + capability);
            } else if (ContainerPrivileges.DROPPED_BY_DEFAULT.contains(capability)
                    || capability.equals(ContainerPrivileges.NEW_PRIVILEGES)) {
                granted.add(capability);
            } else if (!ContainerPrivileges.GRANTED_BY_DEFAULT.contains(capability)) {
                add.warn("does not grant %s.".formatted(capability));
            }
        }
        ContainerPrivileges.GRANTED_BY_DEFAULT.stream()
                .filter(capability ->
                        (dropped.contains("ALL") || dropped.contains(capability)) && !added.contains(capability))
                .forEach(settings.putArray("droppedCapabilities")::add);
    }

    private void readUlimits(ComposeValue all) {
        all.entries().forEach((resource, limit) -> {
            if (resource.matches("nofile|nproc|memlock|stack")) {
                settings.withArrayProperty("ulimits")
                        .add("%s=%s:%s"
                                .formatted(
                                        resource,
                                        limit.orEntry("soft").text(),
                                        limit.orEntry("hard").text()));
            } else {
                limit.ignore();
            }
        });
    }

    /** As in Docker, 0 stands for the default. */
    private void limit(String field, ComposeValue value, ToLongFunction<ComposeValue> conversion) {
        long number = value.text().isEmpty() ? 0 : conversion.applyAsLong(value);
        if (number > 0) {
            settings.put(field, number);
        }
    }

    private void readProcessLimit(ComposeValue value) {
        if (value.isSet()) {
            settings.put(
                    "maxProcesses",
                    value.text().matches("-1|0")
                            ? String.valueOf(ContainerPrivileges.HIGHEST_PROCESS_LIMIT)
                            : value.text());
        }
    }

    private void readDeploy(ComposeValue all) {
        ComposeValue deploy = all.ignoring(
                        "labels", "mode", "placement", "endpoint_mode", "update_config", "rollback_config")
                .allowing("replicas", "resources", "restart_policy");
        if (deploy.get("restart_policy").isSet()) {
            ComposeValue condition = deploy.get("restart_policy")
                    .ignoring("delay", "max_attempts", "window")
                    .allowing("condition")
                    .get("condition");
            readRestart(condition.with(new ComposeValue.Text(condition.textOr("any"))));
        }
        ComposeValue resources = deploy.get("resources").allowing("limits", "reservations");
        ComposeValue reservations =
                resources.get("reservations").ignoring("cpus").allowing("memory", "devices");
        limit("memoryReservationBytes", reservations.get("memory"), ComposeValue::bytes);
        checkOther("devices", reservations.get("devices"));
        ComposeValue limits = resources.get("limits").allowing("cpus", "memory", "pids");
        limit("cpuMillis", limits.get("cpus"), ComposeValue::thousandths);
        limit("memoryBytes", limits.get("memory"), ComposeValue::bytes);
        readProcessLimit(limits.get("pids"));
    }

    private void readHealthCheck(ComposeValue check) {
        check.allowing("test", "interval", "timeout", "retries", "start_period", "start_interval", "disable");
        if (check.get("test").isSet()) {
            settings.put("healthCommand", healthCommand(check.get("test")));
        }
        limit("healthCommandIntervalSeconds", check.get("interval"), ComposeValue::seconds);
        limit("healthCommandTimeoutSeconds", check.get("timeout"), ComposeValue::seconds);
        limit("startupTimeoutSeconds", check.get("start_period"), period -> period.seconds() + USUAL_STARTUP_SECONDS);
        if (check.get("retries").isSet()) {
            settings.put("healthCommandRetries", check.get("retries").text());
        }
        if (check.get("disable").isTrue()) {
            settings.put("healthCommand", HealthCommand.NONE);
        }
    }

    private static String healthCommand(ComposeValue test) {
        List<String> words = test.isList() ? test.names() : List.of("CMD-SHELL", test.text());
        String form = words.isEmpty() ? "" : words.getFirst();
        test.require(form.matches("NONE|CMD|CMD-SHELL"), "must begin with CMD, CMD-SHELL or NONE.");
        String arguments = words.stream().skip(1).map(ShellWords::quote).collect(Collectors.joining(" "));
        return switch (form) {
            case "CMD" -> arguments;
            case "CMD-SHELL" -> "/bin/sh -c " + arguments;
            default -> HealthCommand.NONE;
        };
    }
}
