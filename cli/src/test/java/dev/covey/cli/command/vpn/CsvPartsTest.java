package dev.covey.cli.command.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CsvPartsTest {

    @Test
    void aFileIsCutBetweenRowsAndEachPartHasTheNamesOfTheColumns() {
        String rows = IntStream.range(0, 2001)
                .mapToObj("u%d,\"two\nlines\"\r\n"::formatted)
                .collect(Collectors.joining());

        List<Api.BulkRequest> parts = CsvParts.of("name,note\r\n" + rows);

        assertThat(parts).extracting(Api.BulkRequest::rowsBefore).containsExactly(0L, 2000L);
        assertThat(parts.getLast().csv()).isEqualTo("name,note\r\nu2000,\"two\nlines\"\r\n");
    }
}
