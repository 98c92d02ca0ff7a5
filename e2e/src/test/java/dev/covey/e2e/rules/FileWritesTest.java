package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A file that must survive a power failure is written by {@code DurableFiles}. */
final class FileWritesTest {

    /** The classes that change files by themselves, by the reason why they may. */
    private static final Map<String, String> ALLOWED = Map.of(
            "it is the helper",
            "DurableFiles",
            "appends to a log or writes blocks in place, and syncs them",
            "RecordLog DiskFiles DiskWriter BlockSync VolumeRecords ConnectionLog",
            "fills a temporary file, which DurableFiles then moves or copies",
            """
                    BlobStore ImageDownloadJob SignedReleases FileDownload DirectoryBackend
                    DifferenceEncoder BackupArchive BackupJob S3BucketTarget
                    """,
            "scratch files, which nothing reads after a restart",
            """
                    ArchiveProgram ArchiveTasks ArchiveWorkspace ImageExporter ImageUnpacker RegistryPulls
                    InstanceArchives BackupLayers ResticRepository BackupChains RootCopy RootFiles RootUpdate
                    ArrivingContainer ContainerFiles ContainerSnapshot RootSender
                    ContainerRoots CloudInitSeed RootDiskExporter VolumeMounts
                    ConfigFileTools ConfigWriter FetchedBackup ReleaseKeyring StoreDirectory
                    HostMonitor ConfinedDisk IdentityEraser OutgoingUpdate
                    DiskWatchdog SqliteReader ImportProcess IsolatedReader LocalWorkloads DiskReserve
                    FolderArchive ImageBuilder LocalProject OpenDisk SourceHost VlanTagging TarPipes
                    """,
            "sockets, locks, logs and other files that end with a process",
            """
                    CoreProcess ReportSocket ConfigSocketServer
                    PodmanService UnconfinedCommand ContainerTrial
                    QemuMachine DnsmasqProcess HostsFiles ManagedDaemon ProcessWatchdog
                    WatchdogFeed DirectoryLock PackageBuilder HealthServer EmbeddedHttpServer
                    SocketDirectory EtcdProcess PeerLink LogArchive KeptLog LogSegment
                    VersionSwitch HostFolderMounts
                    """,
            "deletes copies that nothing uses",
            "QemuEngine",
            "the kernel's settings in /proc and /sys",
            "KernelSettings ControlGroups IdMappedMount MemoryPool");

    /** Patterns of the members that change files, by their class. */
    private static final Map<String, String> WRITES = Map.of(
            "java.nio.file.Files",
            "write.*|newOutputStream|newBufferedWriter|move|copy|create.*|delete.*",
            "java.nio.file.StandardOpenOption",
            "WRITE|APPEND",
            "java.io.File",
            "delete|renameTo|mkdirs?|create.*",
            "java.io.FileOutputStream",
            "<init>",
            "java.io.FileWriter",
            "<init>",
            "java.io.RandomAccessFile",
            "write.*|setLength");

    @Test
    void onlyTheListedClassesChangeFilesWithoutDurableFiles() {
        Set<String> writers = CompiledClasses.written()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(FileWritesTest::writes))
                .map(FileWritesTest::topLevelName)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(writers)
                .as("use DurableFiles, or list the class here if a power failure cannot hurt it")
                .containsExactlyInAnyOrderElementsOf(
                        List.of(String.join(" ", ALLOWED.values()).strip().split("\\s+")));
    }

    private static boolean writes(JavaAccess<?> access) {
        String pattern = WRITES.get(access.getTargetOwner().getName());
        return pattern != null
                && access.getName().matches(pattern)
                && !access.getTarget().getFullName().endsWith("Path, java.io.OutputStream)");
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
    }
}
