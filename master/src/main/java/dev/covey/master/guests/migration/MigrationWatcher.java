package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Key;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/** Rebuilds an instance's assignments when its migration advances. For the dispatcher's thread. */
public record MigrationWatcher(DispatchContext context) implements DispatchFeature {

    @Override
    public List<String> watched() {
        return List.of(InstanceMigration.PREFIX);
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        rows.stream()
                .filter(row -> row.startsWith(InstanceMigration.PREFIX))
                .map(row -> new Key(GuestKinds.INSTANCE, row.substring(InstanceMigration.PREFIX.length())))
                .distinct()
                .sorted()
                .forEach(instance -> context.assignments().reload(resources, instance));
    }
}
