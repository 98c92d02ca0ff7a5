package dev.covey.node.contact;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.pki.tls.NodeHttpsClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Asks the active master to take this node out of its cluster. */
public final class LeaveClient {

    private static final int UNAVAILABLE = 503;

    private final KnownMasters masters;

    /** Creates a client that tries these masters in turn. */
    public LeaveClient(KnownMasters masters) {
        this.masters = masters;
    }

    /**
     * Blocks until the cluster has removed this node.
     *
     * @param forced leave even if this reduces fault tolerance, or ends an address that users depend on
     * @param stopped whether the node does not run on this machine, so that a session in its name is another machine's
     */
    public void ask(boolean forced, boolean stopped) {
        String target = "/v1/leave?stopped=" + stopped
                + (forced ? "&force=true&%s=true".formatted(Problem.DestroysData.CONFIRMATION) : "");
        List<String> faults = new ArrayList<>();
        for (KnownMasters.Known master : masters.all()) {
            try {
                HttpResponse<byte[]> answer = masters.send(master, "POST", target);
                if (answer.statusCode() < 300) {
                    return;
                }
                JsonNode problem = Json.readTree(answer.body());
                if (answer.statusCode() != UNAVAILABLE) {
                    throw refused(problem);
                }
                faults.add(master.https() + ": " + problem.path("detail").asString(""));
            } catch (IOException e) {
                faults.add(master.https() + ": " + NodeHttpsClient.reason(e));
            }
        }
        throw new ProblemException(new Problem.Unavailable(
                "Cannot reach the active master to remove this node: "
                        + String.join("; ", faults)
                        + ". Try again, or run 'covey node remove' on a master later and 'covey uninstall' here.",
                Duration.ofSeconds(5)));
    }

    private static ProblemException refused(JsonNode problem) {
        if (problem.path("code").asString("").equals(Problem.DestroysData.CODE)) {
            String losses = problem.path("destroys")
                    .valueStream()
                    .map(loss -> loss.asString(""))
                    .collect(Collectors.joining(" "));
            return new ProblemException(
                    new Problem.Conflict(Problem.DestroysData.CODE, losses + " To leave anyway, add --force."));
        }
        return new ProblemException(new Problem.Conflict(
                problem.path("code").asString("refused"),
                problem.path("detail").asString("The master refused without a reason.")));
    }
}
