package com.example;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/** One connection to an SQLite file. Thread-safe. */
final class Sqlite implements AutoCloseable {
    private final SQLiteConnection connection;

    Sqlite(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        // Commits are atomic and survive in order, but are not synced: the Raft log has them.
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    void execute(String sql, Object... parameters) throws SQLException {
        row(sql, parameters);
    }

    /** Executes a statement, and returns its first row, or null if it has none. */
    synchronized Object[] row(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            ResultSet rows = statement.execute() ? statement.getResultSet() : null;
            if (rows == null || !rows.next()) {
                return null;
            }
            Object[] row = new Object[rows.getMetaData().getColumnCount()];
            for (int i = 0; i < row.length; i++) {
                row[i] = rows.getObject(i + 1);
            }
            return row;
        }
    }

    /** Copies the pages as they are, so that a member which has most of them need not fetch them again. */
    synchronized void copyTo(Path target) throws SQLException {
        int code = connection.getDatabase().backup("main", target.toString(), null);
        if (code != 0) {
            throw new SQLException("the copy to " + target + " has failed with SQLite's code " + code);
        }
    }

    /** Reads every page of a file that is not in use, without changing it or creating others beside it. */
    static void checkIntegrity(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        try (Connection copy = config.createConnection("jdbc:sqlite:" + file.toUri() + "?immutable=1");
                PreparedStatement check = copy.prepareStatement("PRAGMA integrity_check(1)");
                ResultSet result = check.executeQuery()) {
            if (!result.next() || !result.getString(1).equals("ok")) {
                throw new SQLException(file + " is damaged: " + result.getString(1));
            }
        }
    }

    /** Rolls back an open transaction. */
    @Override
    public synchronized void close() throws SQLException {
        connection.close();
    }
}
