package dev.polyqueue.api.aws.cloudformation;

import org.jspecify.annotations.Nullable;

/**
 * What {@code Fn::ImportValue} or {@code Fn::GetStackOutput} asks for.
 *
 * @param key the export's name, or {@code <stack>.<output>}. A parameter with this name supplies the value
 * @param output the output that has the value; null if no template has it
 * @param mayStandIn whether it may belong to a stack that was not given
 */
record Import(String key, @Nullable Resource output, boolean mayStandIn) {}
