import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The table {@code payments}, and the events that its changes must cause. Owned by the main thread. */
final class Table {
    private final Connection connection;
    private final List<Event> events = new ArrayList<>();
    private boolean logsOldRows;

    /**
     * @param op Debezium's letter, or null for a tombstone
     * @param before of a delete, only the key unless PostgreSQL logs old rows
     */
    record Event(int id, String op, Map<String, Object> before, Map<String, Object> after) {}

    Table(int port, String password) throws SQLException {
        connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "shop", password);
    }

    void create() throws SQLException {
        execute(
                """
                create table payments (
                    id integer primary key, customer text not null,
                    amount numeric(12, 2) not null, rate numeric, created timestamp not null, paid timestamptz,
                    card text not null, email text, income numeric(16, 2), balance numeric, born date, seen timestamp)
                """);
    }

    List<Event> events() {
        return List.copyOf(events);
    }

    /** Each third row has nulls, and each has secrets of its own. The op is {@code r} for a row of the snapshot. */
    void insert(String op, int id) throws SQLException {
        String values = id % 3 == 0
                ? "#, 'Bo', 1#.50, null, '2026-03-01 09:59:59', null, '4111-2222-3333-#'"
                : """
                #, 'Zo\u00eb "#"', 1#.50, 0.0731#, '2026-03-01 09:59:59.999999', '2026-03-01 10:00:00.000123+02',
                '4111-2222-3333-#', 'person#@example.com', 918273645#.19, -5647382910.12345#, date '1984-02-29' + #,
                '2025-12-24 18:30:00.654321'
                """;
        execute("insert into payments values (" + values.replace("#", String.valueOf(id)) + ")");
        events.add(new Event(id, op, null, row(id)));
    }

    void update(int id, String assignments) throws SQLException {
        Map<String, Object> before = logsOldRows ? row(id) : null;
        execute("update payments set " + assignments + " where id = " + id);
        events.add(new Event(id, "u", before, row(id)));
    }

    void delete(int id) throws SQLException {
        expectDelete(id);
        execute("delete from payments where id = " + id);
    }

    /** Debezium makes a delete and an insert of it, which name each other in headers. */
    void changeKey(int id, int newId) throws SQLException {
        expectDelete(id);
        execute("update payments set id = " + newId + " where id = " + id);
        events.add(new Event(newId, "c", null, row(newId)));
    }

    private void expectDelete(int id) throws SQLException {
        events.add(new Event(id, "d", logsOldRows ? row(id) : Map.of("id", id), null));
        events.add(new Event(id, null, null, null));
    }

    /** From now on, the secrets are also under {@code before}. */
    void logOldRows() throws SQLException {
        alter("replica identity full");
        logsOldRows = true;
    }

    void alter(String how) throws SQLException {
        execute("alter table payments " + how);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Map<String, Object> row(int id) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select * from payments where id = " + id)) {
            Checks.require(result.next(), "the table has no row with id=" + id);
            Map<String, Object> row = new TreeMap<>();
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                row.put(result.getMetaData().getColumnName(column), value(result, column));
            }
            return row;
        }
    }

    private static Object value(ResultSet result, int column) throws SQLException {
        if (result.getObject(column) == null) {
            return null;
        }
        return switch (result.getMetaData().getColumnTypeName(column)) {
            // Debezium drops the last zeros if the column has no scale.
            case "numeric" ->
                result.getMetaData().getPrecision(column) == 0
                        ? result.getBigDecimal(column).stripTrailingZeros()
                        : result.getBigDecimal(column);
            case "date" -> result.getObject(column, LocalDate.class);
            case "timestamp" -> result.getObject(column, LocalDateTime.class);
            case "timestamptz" -> result.getObject(column, OffsetDateTime.class).toInstant();
            default -> result.getObject(column);
        };
    }
}
