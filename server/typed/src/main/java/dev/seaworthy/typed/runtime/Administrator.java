package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.schema.OpenApi;
import dev.seaworthy.typed.store.State;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Decides who may use the methods of operators, and runs them in one transaction. */
record Administrator(Definition definition, State state, OpenTransaction tx) implements ServiceAdministration {
    private static final List<Class<?>> CALLABLE = List.of(ServiceAdministration.class, TimerAdministration.class);

    @Override
    public Json $caller() {
        return Json.object("name", tx.caller().orElse(""), "restricted", tx.origin.isRestricted());
    }

    @Override
    public Json $resolve(String name, Json arguments) {
        Contract contract = definition.contractOf(name);
        ServiceMethod method = contract.methods().get(name);
        if (method == null
                || method.kind() == ServiceMethod.Kind.TIMER
                || !definition.declares(method) && !CALLABLE.contains(contract.type())) {
            throw new NotFound("the service has no command or query " + Failures.abbreviate(name) + "; it has "
                    + definition.contract.methods().values().stream()
                            .filter(it -> it.kind() != ServiceMethod.Kind.TIMER)
                            .map(ServiceMethod::name)
                            .collect(Collectors.joining(", ")));
        }
        byte[] request = Json.of(List.of(name, arguments)).bytes();
        int count = checked(() -> arguments.elements("the arguments")).size();
        long required =
                method.arguments().stream().filter(it -> it.since() == 1).count();
        if (count < required || count > method.arguments().size()) {
            throw new InvalidInput(name + " takes " + method.arguments().size() + " arguments, not " + count);
        }
        Request call = checked(() -> Request.decode(contract, method.kind(), request, definition.contract.version()));
        return Json.object(
                "query",
                method.kind() == ServiceMethod.Kind.QUERY,
                // As for a typed client, the first command waits until a new cluster has the version of its code.
                "version",
                state.position() == 0 ? definition.contract.version() : 1,
                "key",
                call.invocation().key(),
                "hasKey",
                call.invocation().key() != null);
    }

    @Override
    public Json $describe() {
        boolean mayRead = objectionTo(TableAccess.READ) == null;
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("service", definition.contract.type().getSimpleName());
        all.put("codeVersion", definition.contract.version());
        all.put("tableAccess", tx.origin.isRestricted() ? TableAccess.NONE : definition.options.tableAccess());
        all.putAll(inspector().describe(schemaWithQueries(), mayRead));
        return Json.of(all);
    }

    @Override
    public Json $openApi(String basePath) {
        Contract contract = definition.contract;
        return OpenApi.of(schemaWithQueries(), contract.type().getSimpleName(), contract.version(), basePath);
    }

    private Schema schemaWithQueries() {
        Schema all = Schema.parse(definition.schemaText);
        definition.contract.methods().values().stream()
                .filter(it -> it.kind() == ServiceMethod.Kind.QUERY)
                .forEach(it -> it.describe(all));
        return all;
    }

    private StateInspector inspector() {
        return new StateInspector(state, definition.schema, tx);
    }

    @Override
    public Json $scan(Json request) {
        boolean isForParked = checked(() -> StateInspector.isForParkedTimers(request));
        require(isForParked ? TableAccess.NONE : TableAccess.READ);
        return inspector().scan(request, objectionTo(TableAccess.READ) == null).toJson();
    }

    @Override
    public List<Json> $calls(long after, boolean onlyFailed) {
        require(TableAccess.READ);
        return tx.origin.recentCalls().list(inspector(), after, onlyFailed);
    }

    @Override
    public Json $correct(Json request) {
        require(TableAccess.WRITE);
        return checked(() -> new ItemWriter(definition, tx).correct(request));
    }

    @Override
    public boolean $suspend(boolean isSuspended) {
        require(TableAccess.NONE);
        return new Importer(definition, tx).suspend(isSuspended);
    }

    @Override
    public Optional<ImportProgress> $lastImport() {
        require(TableAccess.WRITE);
        return new Importer(definition, tx).progress();
    }

    @Override
    public void $forgetImport() {
        require(TableAccess.WRITE);
        new Importer(definition, tx).forget();
    }

    @Override
    public List<Json> $checkImport(List<Json> items) {
        require(TableAccess.WRITE);
        return new Importer(definition, tx).check(state, items);
    }

    @Override
    public void $import(String id, long from, List<Json> items, boolean suspends) {
        require(TableAccess.WRITE);
        new Importer(definition, tx).write(id, from, items, suspends);
    }

    @Override
    public void $endImport(String id) {
        require(TableAccess.WRITE);
        new Importer(definition, tx).end(id);
    }

    /** A value that an operator has written is no bug of the service. */
    static <T> T checked(Supplier<T> step) {
        try {
            return step.get();
        } catch (InvalidValueException | LimitExceededException e) {
            throw new InvalidInput(e.getMessage()
                    + (e.getCause() == null ? formOf(e.getMessage()) : ": " + Failures.describe(e.getCause())));
        }
    }

    /** How the type is written that a message ends with; empty if it ends otherwise. */
    private static String formOf(String message) {
        String example = switch (message.replaceFirst("(?s).* is no valid ", "")) {
            case "String" -> "\"17\", with the double quotes";
            case "Integer", "Long" -> "17, without quotes or a point";
            case "BigInteger", "BigDecimal" -> "\"17\"";
            case "Instant" -> "\"2027-01-31T09:30:00Z\"";
            case "LocalDate" -> "\"2027-01-31\"";
            case "LocalTime" -> "\"09:30:00\"";
            case "LocalDateTime" -> "\"2027-01-31T09:30:00\"";
            case "Duration" -> "\"PT90S\"";
            default -> "";
        };
        return example.isEmpty() ? "" : ": write it like " + example;
    }

    private void require(TableAccess needed) {
        String objection = objectionTo(needed);
        if (objection != null) {
            throw new AccessDenied(objection);
        }
    }

    /** Null if the caller has this access. */
    private String objectionTo(TableAccess needed) {
        if (tx.origin.isRestricted()) {
            return Origin.NO_ADMINISTRATOR;
        }
        return definition.options.tableAccess().compareTo(needed) >= 0
                ? null
                : "the service does not let operators " + (needed == TableAccess.READ ? "read" : "change")
                        + " its tables: start it with Service.withTableAccess(TableAccess." + needed + ")";
    }
}
