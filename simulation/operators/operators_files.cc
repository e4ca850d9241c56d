// Operators' part that exports and imports, as `muster export` and `muster import` do, and that
// looks whether who is said to have a change has it.
#include "crdt/repository/repository.h"
#include "node/state/export.h"
#include "node/state/records.h"
#include "simulation/operators/operators.h"

namespace simulation {
namespace {

using nlohmann::json;

// Nothing where it cannot be read whole: then there is no file.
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

// The first document of which `held` lacks something that is in `file`; empty where there is none.
std::string lacking(const Outline& held, const Outline& file) {
  for (const auto& [key, context] : file.contexts) {
    const auto found = held.contexts.find(key);
    if (found == held.contexts.end() || !found->second.covers(context)) return key;
  }
  return "";
}

}  // namespace

void Operators::write_file(std::size_t order) {
  node::Store& store = cluster_.store(peer_for(order));
  auto lines = lines_of(store);
  if (!lines) return again(order, "its store cannot be read");
  files_[plan_.orders[order].about] = {std::move(*lines), outline_of(store)};
  done(order);
}

std::vector<Outline> Operators::files_to_import() const {
  std::vector<Outline> outlines;
  for (std::size_t i = 0; i < states_.size(); ++i) {
    const auto file = files_.find(plan_.orders[i].about);
    const bool open = plan_.orders[i].kind == OrderKind::kImport && !states_[i].done;
    if (open && file != files_.end()) outlines.push_back(file->second.outline);
  }
  return outlines;
}

void Operators::import_file(std::size_t order) {
  const auto file = files_.find(plan_.orders[order].about);
  if (file == files_.end()) return done(order);
  const NodeIndex peer = peer_for(order);
  const std::uint64_t incarnation = cluster_.incarnation(peer);
  const auto then = [this, order, peer, incarnation, outline = file->second.outline](
                        const Answer& answer, const std::vector<NodeIndex>& holders) {
    if (answer.status != 200) return again(order, answer.trouble());
    if (cluster_.incarnation(peer) != incarnation) return again(order, "its disk was lost");
    coverage_.reach(Mark::kFileImported);
    for (const NodeIndex holder : holders) {
      const std::string key = lacking(outline_of(cluster_.store(holder)), outline);
      if (!key.empty()) gatekeeper_.lacks(holder, key + " of an imported file");
    }
    done(order);
  };
  ask_and_wait(order, peer, {"POST", "/import", {{"lines", file->second.lines}}}, then);
}

void Operators::ask_and_wait(std::size_t order, NodeIndex peer, Question question,
                             const ThenHeld& then) {
  Dice dice(plan_.options.seed, "write concern", order << 16 | states_[order].tries);
  question.target += "?wait=" + dice.pick(std::vector<std::string>{"local", "2", "all"});
  const Time asked = scheduler_.now();
  const std::uint64_t incarnation = cluster_.incarnation(peer);
  ask(peer, question, [this, peer, asked, incarnation, then](const Answer& answer) {
    std::vector<NodeIndex> holders;
    if (answer.status != 200) return then(answer, holders);
    const json& wait = answer.body.at("wait");
    for (const json& name : wait.at("durable_on")) {
      const auto node = static_cast<NodeIndex>(name.get<std::string>().front() - 'a');
      // That another's disk was lost is known a little later.
      const bool whole = node == peer ? cluster_.incarnation(peer) == incarnation
                                      : gatekeeper_.whole_since(node) + kRecoversIn < asked;
      if (whole) holders.push_back(node);
      if (node != peer) coverage_.reach(Mark::kHeldElsewhere);
    }
    then(answer, holders);
  });
}

}  // namespace simulation
