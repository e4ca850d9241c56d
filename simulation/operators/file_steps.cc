#include "simulation/operators/file_steps.h"

#include "crdt/repository/repository.h"
#include "node/state/export.h"
#include "node/state/records.h"
#include "simulation/operators/write_concern.h"

namespace simulation {
namespace {

using nlohmann::json;

// Returns the lines of an export, or nothing if any part of the store is unreadable.
std::optional<json> lines_of(node::Store& store) {
  json lines = json::array();
  const auto add = [&lines](const std::string& line) {
    lines.push_back(json::parse(line));
    return true;
  };
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  const bool read =
      repository.open() &&
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        add(node::to_line(key, document));
      }) &&
      repository.scan_records({}, [&](crdt::BytesView key, crdt::BytesView value) {
        return add(node::to_line(crdt::Record{crdt::Bytes(key), crdt::Bytes(value)}));
      });
  store.abort();
  return read ? std::optional(std::move(lines)) : std::nullopt;
}

// Returns the key of the first document in `file` that `held` does not cover, or "".
std::string lacking(const Outline& held, const Outline& file) {
  for (const auto& [key, version] : file.versions) {
    const auto found = held.versions.find(key);
    if (found == held.versions.end() || !found->second.covers(version)) return key;
  }
  return "";
}

}  // namespace

void FileSteps::write_file(std::size_t step) {
  node::Store& store = run_.cluster.machine(run_.steps.peer_for(step)).store();
  auto lines = lines_of(store);
  if (!lines) return run_.steps.retry(step, "its store cannot be read");
  files_[run_.plan.operator_steps[step].subject] = {std::move(*lines), outline_of(store)};
  run_.steps.done(step);
}

std::vector<Outline> FileSteps::files_to_import() const {
  std::vector<Outline> outlines;
  for (std::size_t i = 0; i < run_.plan.operator_steps.size(); ++i) {
    const auto file = files_.find(run_.plan.operator_steps[i].subject);
    const bool open =
        run_.plan.operator_steps[i].kind == OperatorAction::kImport && !run_.steps.state(i).done;
    if (open && file != files_.end()) outlines.push_back(file->second.outline);
  }
  return outlines;
}

void FileSteps::import_file(std::size_t step) {
  const auto file = files_.find(run_.plan.operator_steps[step].subject);
  if (file == files_.end()) return run_.steps.done(step);
  const NodeIndex peer = run_.steps.peer_for(step);
  const std::uint64_t store_generation = run_.cluster.machine(peer).store_generation();
  const auto then = [this, step, peer, store_generation, outline = file->second.outline](
                        const AdminClient::Response& answer,
                        const std::vector<NodeIndex>& holders) {
    if (answer.status != 200) return run_.steps.retry(step, answer.error_text());
    if (run_.cluster.machine(peer).store_generation() != store_generation)
      return run_.steps.retry(step, "its disk was lost");
    run_.coverage.reach(CoveragePoint::kFileImported);
    run_.coverage.ran(Check::kWriteConcernIsTrue, outline.versions.empty() ? 0 : holders.size());
    run_.coverage.excused(Check::kWriteConcernIsTrue,
                          answer.body.at("wait").at("durable_on").size() - holders.size());
    for (const NodeIndex holder : holders) {
      const std::string key = lacking(outline_of(run_.cluster.machine(holder).store()), outline);
      if (!key.empty()) run_.checker.missing_durable_change(holder, key + " of an imported file");
    }
    run_.steps.done(step);
  };
  ask_and_wait(run_, step, peer, {"POST", "/import", {{"lines", file->second.lines}}}, then);
}

}  // namespace simulation
