/**
 * The commands, such as {@code validate}, on picocli. {@link dev.polyqueue.command.Commands} lists them.
 *
 * <p>A command that reads the server's settings has {@link dev.polyqueue.command.SettingOptions}. One that calls a
 * running server has {@link dev.polyqueue.command.ServerOptions}, and needs no Spring. All of them print and ask
 * through a {@link dev.polyqueue.command.Terminal}, and fail with a {@link dev.polyqueue.command.CommandException}.
 *
 * <p>Those that work with queues and messages extend {@link dev.polyqueue.command.ServerCommand}. They are thin clients
 * of the console's API, which has the rules.
 */
@NullMarked
package dev.polyqueue.command;

import org.jspecify.annotations.NullMarked;
