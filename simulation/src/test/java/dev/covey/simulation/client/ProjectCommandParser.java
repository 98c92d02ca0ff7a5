package dev.covey.simulation.client;

import dev.covey.master.elastic.projects.ProjectControlJob;
import dev.covey.master.elastic.projects.ProjectRequests;
import dev.covey.master.platform.command.Command;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.simulation.worker.SimulatedImages;
import dev.covey.simulation.worker.SimulatedRepository;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes commands about projects of words. For one thread.
 *
 * <p>The lines are {@code project deploy NAME SERVICE…}, {@code project rollback NAME [to VERSION]}, {@code project
 * delete NAME [volumes]}, {@code project backup NAME}, {@code project restore NAME from PROJECT [in-place] [stopped]}
 * and {@code project start|stop|restart NAME}. A service is one word, {@code NAME=IMAGE:TAG}, followed by any of
 * {@code ,volume=KEY:PATH}, {@code ,protect}, {@code ,restart=POLICY}, {@code ,needs=SERVICE} and
 * {@code ,env=NAME=VALUE}.
 */
final class ProjectCommandParser {
    private final IdGenerator ids;
    private final SimulatedRepository repository;

    ProjectCommandParser(IdGenerator ids, SimulatedRepository repository) {
        this.ids = ids;
        this.repository = repository;
    }

    Command of(ScriptLine line) {
        var project = new ProjectRequests(ids.id(), line.at(2), SimulatedImages.blobs(), ScriptCommandParser.SEALS);
        return switch (line.at(1)) {
            case "deploy" -> project.deploy(compose(line));
            case "rollback" -> project.rollBack(line.after("to").map(Integer::valueOf));
            case "delete" -> project.delete(line.has("volumes"));
            case "backup" -> project.backUp();
            case "restore" ->
                project.restore(
                        line.after("from").orElseThrow(), repository.list(), line.has("in-place"), line.has("stopped"));
            case "start" -> project.startAll();
            case "stop" -> project.control(ProjectControlJob.Action.STOP);
            case "restart" -> project.control(ProjectControlJob.Action.RESTART);
            default -> throw new IllegalArgumentException("no such order: " + line.line());
        };
    }

    /** Returns the Compose file for the services of a line, as JSON. */
    private static String compose(ScriptLine line) {
        ObjectNode file = Json.object();
        line.all().stream().filter(word -> word.contains("=")).forEach(word -> {
            List<String[]> parts = Stream.of(word.split(",", -1))
                    .map(part -> part.split("=", 2))
                    .toList();
            ObjectNode service = file.withObjectProperty("services").putObject(parts.getFirst()[0]);
            service.put("image", parts.getFirst()[1]).put("restart", "always");
            parts.stream().skip(1).forEach(option -> add(option, service, file));
        });
        return Json.text(file);
    }

    private static void add(String[] option, ObjectNode service, ObjectNode file) {
        switch (option[0]) {
            case "volume" -> {
                service.withArrayProperty("volumes").add(option[1]);
                file.withObjectProperty("volumes").putObject(option[1].split(":", 2)[0]);
            }
            case "protect" -> service.withObjectProperty("x-covey").put("protect", true);
            case "restart" -> service.put("restart", option[1]);
            case "needs" -> service.withArrayProperty("depends_on").add(option[1]);
            case "env" -> service.withArrayProperty("environment").add(option[1]);
            default -> throw new IllegalArgumentException("a service has no option " + option[0]);
        }
    }
}
