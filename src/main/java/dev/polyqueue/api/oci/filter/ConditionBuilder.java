package dev.polyqueue.api.oci.filter;

import static java.util.Objects.requireNonNull;

import dev.polyqueue.api.oci.filter.Condition.Relation;
import dev.polyqueue.api.oci.filter.grammar.FilterBaseVisitor;
import dev.polyqueue.api.oci.filter.grammar.FilterParser;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.AffixContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.AttributeContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.ComparisonContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.ConjunctionContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.ExpressionContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.GroupContext;
import dev.polyqueue.api.oci.filter.grammar.FilterParser.NotContext;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;

/** Builds conditions from the parse tree. */
final class ConditionBuilder extends FilterBaseVisitor<Condition> {

    @Override
    public Condition visitExpression(ExpressionContext expression) {
        List<Condition> parts = visitAll(expression.conjunction());
        return parts.size() == 1 ? parts.getFirst() : new Condition.Or(parts);
    }

    @Override
    public Condition visitConjunction(ConjunctionContext conjunction) {
        List<Condition> parts = visitAll(conjunction.negation());
        return parts.size() == 1 ? parts.getFirst() : new Condition.And(parts);
    }

    @Override
    public Condition visitNot(NotContext not) {
        return new Condition.Not(visit(not.negation()));
    }

    @Override
    public Condition visitGroup(GroupContext group) {
        return visit(group.expression());
    }

    @Override
    public Condition visitAffix(AffixContext affix) {
        String key = key(affix.KEY().getText());
        String text = unquoted(affix.STRING().getText());
        return affix.function.getType() == FilterParser.HAS_PREFIX
                ? new Condition.Prefix(key, text)
                : new Condition.Suffix(key, text);
    }

    @Override
    public Condition visitAttribute(AttributeContext attribute) {
        String key = key(attribute.KEY().getText());
        ComparisonContext comparison = attribute.comparison();
        return comparison == null ? new Condition.Present(key) : comparison(key, comparison);
    }

    private static Condition comparison(String key, ComparisonContext comparison) {
        // The operator tokens are named like the Relation constants.
        Relation relation = Relation.valueOf(FilterParser.VOCABULARY.getSymbolicName(comparison.operator.getType()));
        String literal = comparison.literal.getText();
        return comparison.literal.getType() == FilterParser.NUMBER
                ? new Condition.NumberComparison(key, relation, requireNonNull(Decimal.of(literal)))
                : new Condition.TextComparison(key, relation == Relation.EQUAL, unquoted(literal));
    }

    /** Uses a loop because a stream takes ten stack frames instead of one, and filters can be deeply nested. */
    private List<Condition> visitAll(List<? extends ParserRuleContext> parts) {
        List<Condition> conditions = new ArrayList<>(parts.size());
        for (ParserRuleContext part : parts) {
            conditions.add(visit(part));
        }
        return conditions;
    }

    private static String key(String token) {
        return token.startsWith(":\"") ? unquoted(token.substring(1)) : token.substring(1);
    }

    /** Removes the quotes and the backslashes that escape characters. */
    private static String unquoted(String token) {
        return token.substring(1, token.length() - 1).replaceAll("\\\\(.)", "$1");
    }
}
