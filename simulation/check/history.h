// The graph of written values, built from a run's request records without vectors, deltas or
// fragments.
//
// A value is identified by its document and dot. It is live until a record says that a later write
// replaced it. Commands are identified by their index in the plan.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/request_id.h"
#include "crdt/document/dot.h"
#include "simulation/plan/plan.h"
#include "slack/domain/incident/model/timeline.h"

namespace simulation {

class History {
 public:
  using Details = std::map<crdt::RequestId, std::vector<slack::incident::Detail>>;

  History(const Plan& plan, const Details& details);

  [[nodiscard]] bool written(const std::string& document, const crdt::Dot& dot) const;
  // Returns the dots that replaced the value. Empty if the value is live.
  [[nodiscard]] const std::set<crdt::Dot>& replacements_of(const std::string& document,
                                                           const crdt::Dot& dot) const;
  [[nodiscard]] std::vector<crdt::Dot> live_dots(const std::string& document) const;

  // Whether any request wrote `value` at `path`.
  [[nodiscard]] bool written(const std::string& document, const std::string& path,
                             const std::string& value) const {
    return contents_.contains({document, path, value});
  }

  // Returns each command that wrote a value, and whether a peer that had already seen it applied it
  // again: one handling replaced, directly or transitively, a value that another handling wrote.
  [[nodiscard]] std::map<std::size_t, bool> applied_twice() const;

  // Whether the write of `dot` replaced a value of `command`, directly or transitively.
  [[nodiscard]] bool saw(const std::string& document, const crdt::Dot& dot,
                         std::size_t command) const;

  // Returns the command that wrote the value, if a record names it.
  [[nodiscard]] std::optional<std::size_t> writer(const std::string& document,
                                                  const crdt::Dot& dot) const;

  // Returns pairs of commands in which the first replaced a value of the second.
  [[nodiscard]] std::vector<std::pair<std::size_t, std::size_t>> replacements() const;

 private:
  using Values = std::map<crdt::Dot, std::pair<std::size_t, std::vector<crdt::Dot>>>;

  [[nodiscard]] bool descends(const Values& values, const crdt::Dot& dot,
                              std::size_t command) const;

  // By document and dot: the writing command and the replaced dots.
  std::map<std::string, Values> values_;
  // By value: the dots that replaced it.
  std::map<std::pair<std::string, crdt::Dot>, std::set<crdt::Dot>> replaced_;
  std::set<std::tuple<std::string, std::string, std::string>> contents_;  // Document, path, value.
};

}  // namespace simulation
