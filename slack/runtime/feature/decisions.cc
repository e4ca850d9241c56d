#include "slack/runtime/feature/decisions.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack {
namespace {

struct StoredDecision {
  std::string path;
  Decision decision;
};

std::vector<StoredDecision> stored_decisions(const crdt::Document& document,
                                             std::string_view root) {
  std::vector<StoredDecision> all;
  crdt::for_each_below(document, root, [&](const std::string& path, auto, auto) {
    if (std::string_view(path).substr(0, path.rfind('/')).ends_with(kDecisionsPath))
      all.push_back({path, unpack<Decision>(document.winner(path)->value)});
  });
  std::ranges::stable_sort(all, {}, [](const StoredDecision& one) { return one.decision.at; });
  return all;
}

bool is_same_command(const Decision& one, const Decision& other) {
  return one.by == other.by && one.text == other.text && one.detail == other.detail;
}

}  // namespace

void write_decision(crdt::Edit& edit, Decision decision, std::string_view root,
                    std::string_view folder) {
  const crdt::RequestId request = edit.origin().request;
  if (decision.id == 0)
    decision.id = static_cast<std::uint32_t>(crdt::request_id_of({to_string(request)}).low);
  for (auto* names : {&decision.subjects, &decision.parts}) {
    if (names->size() > kDecisionNamesMax) names->resize(kDecisionNamesMax);
  }
  const std::vector<StoredDecision> stored = stored_decisions(edit.document(), root);
  const auto is_retried = [&](const StoredDecision& one) { return one.decision.id == decision.id; };
  if (std::ranges::any_of(stored, is_retried)) return;
  for (auto one = stored.rbegin(); one != stored.rend(); ++one) {
    const Decision& old = one->decision;
    // Someone who keeps pressing a button must not push out the others.
    const bool is_repeated = old.is_idle && is_same_command(old, decision) &&
                             old.subjects == decision.subjects && old.parts == decision.parts;
    if (is_repeated || decision.seen.size() + 1 == kDecisionsKept) {
      edit.remove(one->path);
    } else {
      decision.seen.push_back(old.id);
    }
  }
  // It has no author, because the authors of an incident count as members of its channel.
  edit.write_with_timestamp(crdt::child_path(folder, std::to_string(decision.id)), pack(decision),
                            edit.time(), {request, ""});
}

Decisions read_decisions(const crdt::Document& document, std::string_view root) {
  Decisions all;
  for (StoredDecision& one : stored_decisions(document, root))
    all.push_back(std::move(one.decision));
  return all;
}

bool share_subject(const Decision& one, const Decision& other) {
  const auto meet = [](const std::vector<std::string>& a, const std::vector<std::string>& b) {
    return a.empty() || b.empty() || std::ranges::find_first_of(a, b) != a.end();
  };
  return meet(one.subjects, other.subjects) && meet(one.parts, other.parts);
}

bool has_missed(const Decision& later, const Decision& earlier) {
  return !earlier.is_idle && later.id != earlier.id &&
         !std::ranges::contains(later.seen, earlier.id) &&
         !std::ranges::contains(earlier.seen, later.id) &&
         (later.adds_up || !is_same_command(later, earlier));
}

std::vector<Decisions> find_crossings(const Decisions& all, const AreRelated& are_related) {
  std::vector<std::size_t> group(all.size());
  std::iota(group.begin(), group.end(), 0);
  for (std::size_t later = 0; later < all.size(); ++later) {
    for (std::size_t earlier = 0; earlier < later; ++earlier) {
      if (!has_missed(all[later], all[earlier]) || !are_related(all[later], all[earlier])) continue;
      const std::size_t joined = group[earlier];
      std::ranges::replace(group, joined, later);
    }
  }
  std::map<std::size_t, Decisions> members;
  for (std::size_t i = 0; i < all.size(); ++i) members[group[i]].push_back(all[i]);
  std::vector<Decisions> crossings;
  for (auto& [last, decisions] : members) {
    if (decisions.size() > 1) crossings.push_back(std::move(decisions));
  }
  return crossings;
}

}  // namespace slack
