// Collects the parts of a schedule, and writes its entry.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/migrate/account.h"
#include "node/migrate/layers.h"

namespace node::migrate {

class ScheduleDraft {
 public:
  ScheduleDraft(Account& account, Entry& entry, const std::string& zone);

  // Returns the time in `zone`, or in the schedule's own.
  [[nodiscard]] std::optional<LocalTime> local(std::optional<crdt::WallTime> time,
                                               const std::string& zone = "") const;
  // Returns a handle, or "" with a note.
  [[nodiscard]] std::string person(const std::string& id);
  // Whether something that ends then is over. Adds a remark if so.
  [[nodiscard]] bool is_over(std::optional<crdt::WallTime> end);

  // Later layers hide earlier ones, unless they join them.
  void add_layers(const crdt::Result<nlohmann::json>& layers, const std::string& name, bool joins,
                  const std::string& zone = "");
  // `keys` has further keys, such as "replaces". An empty `person` is nobody.
  void add_override(std::optional<crdt::WallTime> start, std::optional<crdt::WallTime> end,
                    const std::string& person, nlohmann::json keys = nlohmann::json::object());
  // `what` completes the sentence "Muster cannot express ...".
  void give_up(const std::string& what);

  // Returns a copy whose turns of some hours ignore the changes of the clocks.
  [[nodiscard]] ScheduleDraft with_elapsed_hours() const;

  [[nodiscard]] nlohmann::json& value() { return value_; }
  [[nodiscard]] const std::string& obstacle() const { return obstacle_; }

 private:
  Account& account_;
  Entry& entry_;
  std::string zone_;
  nlohmann::json value_;
  std::string obstacle_;
};

// The products do not document every rule. Of several readings, this takes the first that gives the
// rendered shifts, and otherwise the very first. If that cannot be expressed, the schedule gets the
// rendered shifts as overrides. REQUIRES a reading.
void put_schedule(Account& account, Entry& entry, std::vector<ScheduleDraft> readings,
                  Rendering rendering);

// Returns a handle for a Rendering, or a description if the person is unknown.
[[nodiscard]] std::string rendered_person(Account& account, const std::string& id);

}  // namespace node::migrate
