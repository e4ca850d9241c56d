#include "slack/workspace/selftest/run.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::selftest {
namespace {

constexpr std::string_view kRunPaths = "run";

std::string path_of_run(const std::string& id) { return crdt::child_path(kRunPaths, id); }

bool write_run_leaf(FeatureContext& context, const std::string& path, const crdt::Bytes& value) {
  return context.update(documents::kSelftestRuns.key(), context.cluster_time(),
                        [&](crdt::Edit& edit) { edit.write(path, value); });
}

}  // namespace

StepState Run::state_of(std::string_view step) const {
  const auto found = results.find(step);
  return found == results.end() ? StepState::kPending : found->second.state;
}

std::string Run::note(std::string_view name) const {
  const auto found = notes.find(name);
  return found == notes.end() ? "" : found->second;
}

std::optional<crdt::WallTime> Run::stopped_at() const {
  if (!notes.contains(kStopNote)) return std::nullopt;
  return unpack<crdt::WallTime>(note(kStopNote));
}

std::string Run::channel_name(bool is_private) const {
  return "muster-selftest-" + plan.id + (is_private ? "-private" : "");
}

std::vector<Run> read_runs(FeatureContext& context) {
  const auto document = context.copy_of(documents::kSelftestRuns.key());
  if (!document) return {};
  std::map<std::string, Run> by_id;
  const auto read = [&](const std::string& path, const auto&, std::string_view rest) {
    const crdt::Bytes& value = document->winner(path)->value;
    const std::size_t slash = rest.find('/');
    Run& run = by_id[std::string(rest.substr(0, slash))];
    rest.remove_prefix(slash + 1);
    if (rest == "plan") run.plan = unpack<Plan>(value);
    if (rest.starts_with("n/")) run.notes[crdt::unescape_part(rest.substr(2))] = value;
    if (rest.starts_with("s/"))
      run.results[crdt::unescape_part(rest.substr(2))] = unpack<StepResult>(value);
  };
  crdt::for_each_below(*document, kRunPaths, read);
  std::vector<Run> runs;
  for (auto& [id, run] : by_id) {
    if (run.plan.id == id) runs.push_back(std::move(run));
  }
  std::ranges::stable_sort(runs, {}, [](const Run& run) { return run.plan.started; });
  return runs;
}

std::optional<Run> find_run(FeatureContext& context, std::string_view id) {
  for (Run& run : read_runs(context)) {
    if (run.plan.id == id) return std::move(run);
  }
  return std::nullopt;
}

bool store_plan(FeatureContext& context, const Plan& plan) {
  return context.update(documents::kSelftestRuns.key(), plan.started, [&](crdt::Edit& edit) {
    const crdt::Document& document = edit.document();
    const auto remove_if_ended = [&](const std::string& path, const auto&, std::string_view rest) {
      const std::string run = path_of_run(std::string(rest.substr(0, rest.find('/'))));
      if (document.at(run + "/plan").empty() || !document.at(run + "/n/" + kEndNote).empty())
        edit.remove(path);
    };
    crdt::for_each_below(document, kRunPaths, remove_if_ended);
    edit.write(path_of_run(plan.id) + "/plan", pack(plan));
  });
}

bool store_result(FeatureContext& context, const std::string& id, std::string_view step,
                  const StepResult& result) {
  return write_run_leaf(context, crdt::child_path(path_of_run(id) + "/s", step), pack(result));
}

bool store_note(FeatureContext& context, const std::string& id, std::string_view name,
                const std::string& value) {
  return write_run_leaf(context, crdt::child_path(path_of_run(id) + "/n", name), value);
}

}  // namespace slack::selftest
