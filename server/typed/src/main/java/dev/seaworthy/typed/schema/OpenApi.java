package dev.seaworthy.typed.schema;

import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes the commands and queries of a schema as the HTTP gateway serves them, in OpenAPI 3.1. For a single use. */
public final class OpenApi {
    private static final String COMPONENTS = "#/components/schemas/";

    private static final Map<String, String> FORMATS =
            Map.of("UUID", "uuid", "Instant", "date-time", "LocalDate", "date");

    private static final Json ERROR = Json.object(
            "type", "object",
            "required", List.of("error", "message"),
            "properties",
                    Json.object(
                            "error", Json.object("type", "string"),
                            "message", Json.object("type", "string"),
                            "detail", Json.object("description", "The field of a business error.")));

    private static final Json KEY = Json.object(
            "name", "Idempotency-Key",
            "in", "header",
            "description", "A repetition with the same key gets the first answer.",
            "schema", Json.object("type", "string", "maxLength", 256));

    private final Schema schema;

    /** The paths of the types that contain themselves. */
    private final List<String> recursive = new ArrayList<>();

    private OpenApi(Schema schema) {
        this.schema = schema;
    }

    /** @param basePath that of the methods, without a slash at its end */
    public static Json of(Schema schema, String title, int version, String basePath) {
        OpenApi api = new OpenApi(schema);
        Map<String, Json> paths = new TreeMap<>();
        for (String kind : List.of("command", "query")) {
            schema.namesOf(kind)
                    .forEach(name -> paths.put(basePath + "/" + name, Json.object("post", api.operation(kind, name))));
        }
        Map<String, Json> components = new LinkedHashMap<>(Map.of("Error", ERROR));
        for (int i = 0; i < api.recursive.size(); i++) {
            components.put("Type" + (i + 1), api.typeAt(api.recursive.get(i)));
        }
        return Json.object(
                "openapi",
                "3.1.0",
                "info",
                Json.object("title", title, "version", Integer.toString(version)),
                "paths",
                paths,
                "components",
                Json.object("schemas", components));
    }

    private Json operation(String kind, String name) {
        String method = kind + " " + name;
        List<String> arguments = Types.argumentsOf(schema, method);
        long required = arguments.stream().filter(it -> isRequired(method, it)).count();
        Json body = Json.object(
                "type",
                "array",
                "prefixItems",
                arguments.isEmpty()
                        ? null
                        : arguments.stream().map(this::typeAt).toList(),
                "minItems",
                required,
                "maxItems",
                arguments.size());
        Json result = schema.has(method + ".result") ? typeAt(method + ".result") : Json.object("type", "null");
        Json error = contentOf(Json.object("$ref", COMPONENTS + "Error"));
        return Json.object(
                "operationId", name,
                "tags", List.of(kind),
                "parameters", kind.equals("command") ? List.of(KEY) : null,
                "requestBody", Json.object("required", required > 0, "content", contentOf(body)),
                "responses",
                        Json.object(
                                "200", Json.object("description", "The result.", "content", contentOf(result)),
                                "422", Json.object("description", "A business error.", "content", error),
                                "default", Json.object("description", "Another failure.", "content", error)));
    }

    private static Json contentOf(Json type) {
        return Json.object("application/json", Json.object("schema", type));
    }

    private boolean isRequired(String parent, String child) {
        return schema.sinceOf(child) == schema.sinceOf(parent);
    }

    private Json typeAt(String path) {
        String type = Types.nameOf(schema, path);
        return switch (type) {
            case "Boolean" -> Json.object("type", "boolean");
            case "Integer" -> Json.object("type", "integer", "format", "int32");
            case "Long" ->
                Json.object(
                        "type", List.of("integer", "string"),
                        "pattern", "^-?[0-9]+$",
                        "description", "64 bits; a string from 2^53 on, which JavaScript would round.");
            // The format "duration" has weeks, months and years, but no fractions.
            case "Duration" -> Json.object("type", "string", "pattern", "^-?P[-0-9.DTHMS]+$");
            case "Double" ->
                anyOf(List.of(
                        Json.object("type", "number"), Json.object("enum", List.of("NaN", "Infinity", "-Infinity"))));
            case "byte[]" -> Json.object("type", "string", "contentEncoding", "base64");
            case "enum" -> Json.object("type", "string", "enum", Types.constantsOf(schema, path));
            case "Optional" -> anyOf(List.of(typeAt(path + ".value"), Json.object("type", "null")));
            case "List", "Set" -> Json.object("type", "array", "items", typeAt(path + ".element"));
            case "Map" ->
                Json.object(
                        "type", "array",
                        "description", "A map: each key is followed by its value.",
                        "items", anyOf(List.of(typeAt(path + ".element"), typeAt(path + ".value"))));
            case "record" -> objectOf(path, schema.childrenOf(path), false);
            case "sealed interface" ->
                anyOf(schema.childrenOf(path).stream()
                        .map(it -> objectOf(path, List.of(it), true))
                        .toList());
            default ->
                type.startsWith("as ")
                        ? referenceTo(type.substring("as ".length()))
                        : Json.object("type", "string", "format", FORMATS.get(type));
        };
    }

    private Json objectOf(String path, List<String> names, boolean requiresAll) {
        Map<String, Json> properties = new LinkedHashMap<>();
        names.forEach(it -> properties.put(it, typeAt(path + "." + it)));
        List<String> required = names.stream()
                .filter(it -> requiresAll || isRequired(path, path + "." + it))
                .toList();
        return Json.object("type", "object", "properties", properties, "required", required);
    }

    private static Json anyOf(List<Json> types) {
        return Json.object("anyOf", types);
    }

    private Json referenceTo(String path) {
        if (!recursive.contains(path)) {
            recursive.add(path);
        }
        return Json.object("$ref", COMPONENTS + "Type" + (recursive.indexOf(path) + 1));
    }
}
