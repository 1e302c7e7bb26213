package dev.seaworthy.bench.node;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Writes the cells to a JSON file. */
final class LoadJson {
    private final ObjectMapper mapper = new ObjectMapper();
    private final ArrayNode cells = mapper.createArrayNode();

    void add(BenchCase cell, List<BenchCaseResult> systems) {
        ObjectNode node = cells.addObject();
        node.put("workload", cell.workload().name().toLowerCase(Locale.ROOT));
        node.put("valueBytes", cell.valueBytes());
        node.put("clients", cell.clients());
        ArrayNode all = node.putArray("systems");
        for (BenchCaseResult it : systems) {
            ObjectNode system = all.addObject();
            system.put("name", it.system());
            system.put("requestsPerSecond", it.perSecond());
            ArrayNode runs = system.putArray("requestsPerSecondByRun");
            it.runs().forEach(run -> runs.add(run.perSecond()));
            system.put("p50Millis", it.median(RoundResult::p50Millis));
            system.put("p99Millis", it.median(RoundResult::p99Millis));
            system.put("p999Millis", it.median(RoundResult::p999Millis));
            system.put("serverCpuMicrosPerRequest", it.median(RoundResult::cpuMicros));
            system.put("compilingShare", it.median(RoundResult::compilingShare));
            system.put("writtenBytesPerRequest", it.median(RoundResult::writtenBytes));
            system.put("generatorCpuMicrosPerRequest", it.median(RoundResult::generatorCpuMicros));
            system.put("failures", it.failures());
            system.put("foreignCores", it.foreignCores());
            system.put("stolenShare", it.stolenShare());
        }
        if (systems.size() > 1) {
            BenchCaseResult one = systems.get(0);
            BenchCaseResult other = systems.get(1);
            ObjectNode ratio = node.putObject("ratio");
            ratio.put(
                    "requestsPerSecond",
                    one.ratioTo(other, RoundResult::perSecond).median());
            ratio.put("p50", one.ratioTo(other, RoundResult::p50Millis).median());
            ratio.put("p99", one.ratioTo(other, RoundResult::p99Millis).median());
            ratio.put("p999", one.ratioTo(other, RoundResult::p999Millis).median());
            ratio.put("serverCpu", one.ratioTo(other, RoundResult::cpuMicros).median());
            ratio.put(
                    "writtenBytes",
                    one.ratioTo(other, RoundResult::writtenBytes).median());
        }
    }

    void write(Path file, boolean quiet) throws IOException {
        ObjectNode root = mapper.createObjectNode();
        root.put("quiet", quiet);
        root.put("processors", Runtime.getRuntime().availableProcessors());
        root.put("java", System.getProperty("java.version"));
        root.set("cells", cells);
        mapper.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), root);
    }
}
