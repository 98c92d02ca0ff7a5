package dev.covey.cli.command.cluster;

import dev.covey.model.cluster.nodes.NodeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * The options {@code --link0} to {@code --link7}, which set a node's addresses. Must be a command method's last
 * parameter, because picocli counts only annotated options.
 */
@Command
public final class LinkOptions {

    private final Map<Integer, String> texts = new TreeMap<>();

    /** Adds them to the command that this is mixed into. */
    @Spec(Spec.Target.MIXEE)
    public void addTo(CommandSpec command) {
        for (int number = 0; number <= NodeLink.LAST; number++) {
            command.addOption(OptionSpec.builder("--link" + number)
                    .type(String.class)
                    .paramLabel("ADDR[,priority=N]")
                    .description(
                            number == 0
                                    ? "Address that other nodes use to reach this node."
                                            + " Append ,local=ADDR for the private address"
                                            + " behind NAT, and ,ipv6=ADDR for dual stack."
                                    : "Additional address. The network link with the highest priority is preferred.")
                    .hidden(number > 1)
                    .setter(into(number))
                    .build());
        }
    }

    private ISetter into(int number) {
        return new ISetter() {
            @Override
            public <T> T set(T text) {
                if (text != null) { // null is the default
                    texts.put(number, (String) text);
                }
                return text;
            }
        };
    }

    /** Returns the given network links in order; rejects invalid addresses. */
    public List<NodeLink> links() {
        List<NodeLink> all = new ArrayList<>();
        texts.forEach((number, text) -> all.add(NodeLink.parse(number, text)));
        return all;
    }
}
