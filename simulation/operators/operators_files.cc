// The Operators' exports and imports, as in `muster export` and `muster import`, and their requests
// with a write concern.
#include "crdt/repository/repository.h"
#include "node/state/export.h"
#include "node/state/records.h"
#include "simulation/operators/operators.h"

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

void Operators::write_file(std::size_t step) {
  node::Store& store = cluster_.machine(peer_for(step)).store();
  auto lines = lines_of(store);
  if (!lines) return retry(step, "its store cannot be read");
  files_[plan_.operator_steps[step].subject] = {std::move(*lines), outline_of(store)};
  done(step);
}

std::vector<Outline> Operators::files_to_import() const {
  std::vector<Outline> outlines;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const auto file = files_.find(plan_.operator_steps[i].subject);
    const bool open = plan_.operator_steps[i].kind == OperatorAction::kImport && !states_[i].done;
    if (open && file != files_.end()) outlines.push_back(file->second.outline);
  }
  return outlines;
}

void Operators::import_file(std::size_t step) {
  const auto file = files_.find(plan_.operator_steps[step].subject);
  if (file == files_.end()) return done(step);
  const NodeIndex peer = peer_for(step);
  const std::uint64_t store_generation = cluster_.machine(peer).store_generation();
  const auto then = [this, step, peer, store_generation, outline = file->second.outline](
                        const Answer& answer, const std::vector<NodeIndex>& holders) {
    if (answer.status != 200) return retry(step, answer.error_text());
    if (cluster_.machine(peer).store_generation() != store_generation)
      return retry(step, "its disk was lost");
    coverage_.reach(Mark::kFileImported);
    coverage_.ran(Check::kWriteConcernIsTrue, outline.versions.empty() ? 0 : holders.size());
    coverage_.excused(Check::kWriteConcernIsTrue,
                      answer.body.at("wait").at("durable_on").size() - holders.size());
    for (const NodeIndex holder : holders) {
      const std::string key = lacking(outline_of(cluster_.machine(holder).store()), outline);
      if (!key.empty())
        operator_checker_.missing_durable_change(holder, key + " of an imported file");
    }
    done(step);
  };
  ask_and_wait(step, peer, {"POST", "/import", {{"lines", file->second.lines}}}, then);
}

void Operators::ask_and_wait(std::size_t step, NodeIndex peer, Question question,
                             const OnDurable& then) {
  RandomStream random(plan_.options.seed, "write concern", step << 16 | states_[step].tries);
  question.target += "?wait=" + random.pick(std::vector<std::string>{"local", "2", "all"});
  const Time asked = scheduler_.now();
  const std::uint64_t store_generation = cluster_.machine(peer).store_generation();
  ask(peer, question, [this, peer, asked, store_generation, then](const Answer& answer) {
    std::vector<NodeIndex> holders;
    if (answer.status != 200) return then(answer, holders);
    const json& wait = answer.body.at("wait");
    for (const json& name : wait.at("durable_on")) {
      const auto node = static_cast<NodeIndex>(name.get<std::string>().front() - 'a');
      // The answering peer learns only after a while that another peer has lost its disk.
      const bool intact = node == peer
                              ? cluster_.machine(peer).store_generation() == store_generation
                              : operator_checker_.intact_since(node) + kRecoveryTime < asked;
      if (intact) holders.push_back(node);
      if (node != peer) coverage_.reach(Mark::kDurableOnOtherPeer);
    }
    then(answer, holders);
  });
}

}  // namespace simulation
