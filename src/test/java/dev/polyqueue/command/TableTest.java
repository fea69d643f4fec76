package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

    @Test
    void columnsAreAlignedAndEmptyOnesLeftOut() {
        Table table = new Table("QUEUE", "ACCOUNT", "N", "NOTE");
        table.add("orders", null, 5, "");
        table.add("订单", null, 1200, "late");

        assertThat(table.lines()).containsExactly("QUEUE      N  NOTE", "orders     5  -", "订单    1200  late");
    }

    @Test
    void aCellCannotControlTheTerminalOrShiftItsNeighbor() {
        Table table = new Table("A", "B");
        table.add("\033[2J\n\u009b", "x");

        assertThat(table.lines()).containsExactly("A" + " ".repeat(18) + "B", "\\u001b[2J\\n\\u009b  x");
    }

    @Test
    void printedArgumentsStayTextInAShell() {
        assertThat(Words.quoted(List.of("--group", "a b", "it's $(x)", "")))
                .isEqualTo("--group 'a b' 'it'\\''s $(x)' ''");
    }
}
