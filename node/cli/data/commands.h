// The subcommands that read and change the cluster's data.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

struct AdminOptions;

void add_alerts(CLI::App& app, Action& action);
void add_apply(CLI::App& app, Action& action);
void add_audit(CLI::App& app, Action& action);
void add_backup(CLI::App& app, Action& action);
void add_check(CLI::App& app, Action& action);
void add_config(CLI::App& app, Action& action);
void add_events(CLI::App& app, Action& action);
void add_export(CLI::App& app, Action& action);
void add_forget(CLI::App& app, Action& action);
void add_import(CLI::App& app, Action& action);
void add_ir(CLI::App& app, Action& action);
void add_migrate(CLI::App& app, Action& action);
void add_models(CLI::App& app, Action& action);
void add_replay(CLI::App& app, Action& action);
void add_on_call(CLI::App& app, Action& action);
void add_away(CLI::App& app, Action& action);
void add_overrides(CLI::App& app, Action& action);
void add_page(CLI::App& app, Action& action);
void add_restore(CLI::App& app, Action& action);

// These add subcommands to the command that they are given.
void add_alert_answers(CLI::App& alerts, Action& action);
void add_config_dump(CLI::App& config, Action& action);
void add_config_watch(CLI::App& config, Action& action);
void add_ir_resolve(CLI::App& ir, Action& action);
// `admin` has the options of `on_call`, which count for the subcommand too.
void add_on_call_report(CLI::App& on_call, AdminOptions& admin, Action& action);

}  // namespace node::cli
