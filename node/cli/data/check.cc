// `muster check`: plans files for `muster apply` against an empty store in memory.
#include <CLI/CLI.hpp>
#include <iostream>
#include <map>
#include <memory>
#include <set>

#include "crdt/repository/repository.h"
#include "node/admin/apply_plan.h"
#include "node/cli/common/machine_time.h"
#include "node/cli/data/commands.h"
#include "node/cli/data/settings_files.h"
#include "node/core/display_text.h"
#include "node/engine/memory_store.h"
#include "node/os/clock.h"
#include "node/os/log.h"
#include "node/os/time_zone.h"
#include "node/state/stored_documents.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/runtime/derived/settings_copy.h"

namespace node::cli {
namespace {

struct CheckOptions {
  std::string path;
  bool prune = false;
};

class OfflineCheck {
 public:
  OfflineCheck(nlohmann::json file, bool prune) : file_(std::move(file)) {
    for (const auto& section : file_.items()) {
      if (prune) whole_.insert(section.key());
    }
    for (const std::string_view family : slack::oncall::kRenamableKeys) set_renames_aside(family);
  }

  // Returns the warnings.
  crdt::Result<std::vector<std::string>> run() {
    MemoryStore store;
    crdt::Repository repository;
    StoredDocuments documents(repository);
    repository.use(store.begin());
    if (const auto opened = repository.open(); !opened) return opened.error();
    slack::AppSettings settings;
    settings.has_slack = true;
    const slack::PeerView peer{
        .now = read_clock().wall,
        .settings = settings,
        .utc_offset = utc_offset_of,
        .document = [&](const std::string& key) { return repository.copy_of(key); },
        .document_keys = [](std::string_view) { return std::vector<std::string>(); },
        .documents = &documents,
        .may_be_stored = std::bind_front(&OfflineCheck::may_be_stored, this)};
    auto plan = plan_apply(file_, *slack::stored_settings(documents).value(), false, &peer);
    if (!plan) return plan.error();
    if (!plan->refusal.empty()) return crdt::Error(plan->refusal);
    // A cluster only warns of the other missing entries.
    for (const slack::oncall::Reference& one : plan->proposal->references) {
      if (!one.resolve(plan->proposal->after.reader()) && !is_whole(one.kind->to) &&
          !(one.is_target() && is_whole(slack::oncall::kScheduleKeys)))
        doubts_.emplace(one.path, one.path + ": there is no " + one.named().noun() + ' ' +
                                      slack::quote_typed(one.name));
    }
    // A warning without a path follows names from entry to entry, so it needs them all.
    if (!doubts_.empty())
      std::erase_if(plan->warnings, [](const std::string& one) { return !one.starts_with("$."); });
    return std::move(plan->warnings);
  }

  // What only a cluster can decide, by path.
  [[nodiscard]] const std::map<std::string, std::string>& doubts() const { return doubts_; }

 private:
  bool may_be_stored(std::string_view family, const crdt::Error& error) {
    doubts_.emplace(error.message.substr(0, error.message.find(": ")), error.message);
    return family.empty() || !is_whole(family);
  }

  [[nodiscard]] bool is_whole(std::string_view family) const {
    return whole_.contains(slack::oncall::section_of(family));
  }

  void set_renames_aside(std::string_view family) {
    const std::string section(slack::oncall::section_of(family));
    if (!file_.contains(section)) return;
    for (auto& [name, entry] : file_[section].items()) {
      if (!slack::child(entry, slack::changes::kRenamedFrom).is_string()) continue;
      const std::string path = crdt::concat("$.", section, ".", name, ".renamed_from");
      doubts_[path] = path + ": the entry to rename is not in these files";
      whole_.erase(section);
      entry.erase(slack::changes::kRenamedFrom);
      if (entry.size() == entry.count("name")) entry = nullptr;  // It keeps its stored settings.
    }
  }

  nlohmann::json file_;
  std::set<std::string> whole_;  // The sections that have no entries besides those of the files.
  std::map<std::string, std::string> doubts_;
};

int run_check(const CheckOptions& options) {
  const auto files = SettingsFiles::read(options.path);
  if (!files) return failed(files.error(), kUnusable);
  OfflineCheck check(files->merged(), options.prune);
  const auto warnings = check.run();
  if (!warnings) return failed(files->located(warnings.error()), kUnusable);
  for (const std::string& warning : *warnings)
    std::cerr << "Warning: " << shown_sentence(files->located(warning)) << "\n";
  std::cout << "Found no error in " << plural(files->count(), "file") << ".\n";
  if (!check.doubts().empty())
    std::cout
        << "The cluster must have these names. Without them, routes and gaps are not checked:\n";
  for (const auto& [path, doubt] : check.doubts())
    std::cout << "  " << escape_control(files->located(doubt)) << "\n";
  std::cout << "Not checked without a cluster: whether its providers reach each person, what\n"
               "happens to recent alerts and to those on call now, edits in the console, and what\n"
               "uses an entry that would be deleted. `muster apply --dry-run` checks those.\n";
  return kDone;
}

}  // namespace

void add_check(CLI::App& app, Action& action) {
  const auto options = std::make_shared<CheckOptions>();
  CLI::App* command =
      app.add_subcommand("check", "Check files for `muster apply`, without a cluster");
  command->add_option("path", options->path, kSettingsPathHelp)->required();
  command->add_flag(
      "--prune", options->prune,
      "Check for `muster apply --prune`: a section that the files have keeps no other entries");
  command->footer("The exit code is 2 if there is an error.\n\nExample:\n  muster check teams");
  command->callback([options, &action] { action = [options] { return run_check(*options); }; });
}

}  // namespace node::cli
