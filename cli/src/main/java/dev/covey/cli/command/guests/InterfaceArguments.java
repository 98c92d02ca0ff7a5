package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.util.List;

/** Reads the values of {@code --interface}. */
final class InterfaceArguments {

    private InterfaceArguments() {}

    /** Converts each {@code BRIDGE[,NAME=VALUE...]} to an interface of the API. An empty value stands for none. */
    static List<Api.UpdateInstanceRequest.Interface> parse(List<String> values) {
        return values.stream()
                .filter(value -> !value.isEmpty())
                .map(InterfaceArguments::parse)
                .toList();
    }

    private static Api.UpdateInstanceRequest.Interface parse(String value) {
        if (!value.matches("[^,=]+(,(mac|model)=[^,=]+|,(vlan|slot)=[0-9]{1,9})*")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--interface must look like vmbr0,vlan=20,mac=52:54:00:12:34:56,model=e1000 or routed, not '%s'."
                            .formatted(CellFormatter.quoted(value)));
        }
        List<String> parts = List.of(value.split(",", -1));
        var card = new Api.UpdateInstanceRequest.Interface()
                .bridge(parts.getFirst().equals("routed") ? "" : parts.getFirst());
        for (String part : parts.subList(1, parts.size())) {
            String[] option = part.split("=", 2);
            switch (option[0]) {
                case "mac" -> card.mac(option[1]);
                case "model" -> card.model(option[1]);
                case "vlan" -> card.vlan(Integer.parseInt(option[1]));
                default -> card.slot(Integer.parseInt(option[1]));
            }
        }
        return card;
    }
}
