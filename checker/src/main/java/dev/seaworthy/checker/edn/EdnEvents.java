package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.util.Optional;

/**
 * Reads a history whose events are EDN maps or JSON objects, either one after the other or all in one vector, list or
 * array. Not thread-safe.
 */
final class EdnEvents {
    private final EdnScanner scanner;
    private final HistoryAssembler assembler;
    /** Empty for JSON, because what is written again is EDN. */
    private Optional<ExtraFields> extras;

    private final RawEvent event = new RawEvent();
    private boolean isFirstField = true;

    EdnEvents(EdnScanner scanner, HistoryAssembler assembler, Optional<ExtraFields> extras) {
        this.scanner = scanner;
        this.assembler = assembler;
        this.extras = extras;
    }

    void readAll() {
        char close = scanner.consumeIf('[') ? ']' : scanner.consumeIf('(') ? ')' : 0;
        while (scanner.next() != ByteSource.END && scanner.next() != close) {
            read();
        }
        if (close != 0 && !scanner.consumeIf(close)) {
            throw scanner.expected("an operation or '" + close + "'");
        }
        if (scanner.next() != ByteSource.END) {
            throw scanner.expected("nothing after the last operation");
        }
    }

    private void read() {
        scanner.takeTags();
        event.begin(scanner.position());
        if (!scanner.consumeIf('{')) {
            throw scanner.expected("an operation, as in {:process 0, :type :invoke, :f :read, :value nil}");
        }
        extras.ifPresent(ExtraFields::beginEvent);
        while (!scanner.consumeIf('}')) {
            if (scanner.next() == ByteSource.END) {
                throw scanner.expected("a keyword or '}'");
            }
            if (scanner.isJson()) {
                jsonField(scanner.value());
            } else if (scanner.next() == ':') {
                field(scanner.keyword());
            } else {
                otherField();
            }
            isFirstField = false;
        }
        assembler.add(event);
        extras.ifPresent(kept -> kept.endEvent(event, assembler.size()));
    }

    private void field(Keyword name) {
        int field = RawEvent.fieldOf(name);
        long position = scanner.position();
        if (field >= 0 && event.has(field)) {
            throw scanner.problem(position, "expected one " + name + ", found a second");
        }
        if (extras.isPresent()) {
            scanner.beginCapture();
        }
        Object content = scanner.value();
        if (field >= 0) {
            boolean isWord = scanner.isJson() && (field == RawEvent.TYPE || field == RawEvent.FUNCTION);
            event.set(field, isWord && content instanceof String word ? new Keyword(word) : content, position);
        } else if (content instanceof Keyword) {
            scanner.skipRestOfKeyword();
        } else if (name.name().equals("time")) {
            event.setTime(content);
        }
        if (extras.isPresent()) {
            extras.get().field(name.toString(), scanner.endCapture(), field >= 0);
        }
    }

    private void jsonField(Object name) {
        scanner.jsonColon();
        field(new Keyword(String.valueOf(name)));
    }

    /**
     * Reads a field whose name is not a keyword. Unless it is the first sign that the file is JSON, the field is not
     * part of a history.
     */
    private void otherField() {
        scanner.beginCapture();
        Object content = scanner.value();
        String name = scanner.endCapture();
        if (isFirstField && content instanceof String && scanner.isBeforeJsonColon()) {
            scanner.switchToJson();
            extras = Optional.empty();
            jsonField(content);
            return;
        }
        scanner.next();
        scanner.beginCapture();
        scanner.value();
        String text = scanner.endCapture();
        extras.ifPresent(kept -> kept.field(name, text, false));
    }
}
