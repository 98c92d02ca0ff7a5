package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.ImageChecksum;
import dev.covey.model.Kind;
import java.util.Map;

/**
 * Starts an operation that downloads an image.
 *
 * @param id that the operation will have
 * @param image the name of the image
 * @param url without its query
 * @param hasQuery whether the whole URL is in this master's memory only
 */
public record StartImageDownload(String id, String image, String url, boolean hasQuery, ImageChecksum checksum)
        implements Command {

    static final String TYPE = "image-download";
    static final String URL = "url";
    static final String HAS_QUERY = "hasQuery";
    static final String CHECKSUM = "checksum";

    public StartImageDownload {
        FieldChecks.name("name", image);
    }

    @Override
    public Kind kind() {
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "download";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ImageChecks.expectFree(context.resources(), image);
        Map<String, String> parameters = Map.of(
                StartSnapshot.IMAGE,
                image,
                URL,
                url,
                HAS_QUERY,
                String.valueOf(hasQuery),
                CHECKSUM,
                checksum.toString());
        return new StartOperation(id, TYPE, image, parameters).plan(context);
    }
}
