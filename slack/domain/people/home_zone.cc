#include "slack/domain/people/home_zone.h"

#include <optional>

#include "slack/domain/people/decoded_entries.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::users {
namespace {

constexpr std::string_view kChosenZonePath = "zone";

struct ChosenZone {
  std::string zone;
  std::string replaces;  // The zone that the entry had.

  static auto fields(auto& self) { return std::tie(self.zone, self.replaces); }
};

std::optional<ChosenZone> read_chosen_zone(const crdt::Document& person) {
  const crdt::Leaf* leaf = person.winner(kChosenZonePath);
  return leaf == nullptr ? std::nullopt : std::optional(unpack<ChosenZone>(leaf->value));
}

std::string read_zone_in_slack(const crdt::Document& directory) {
  for (const auto& [path, person] : read_person_entries(directory)) {
    if (!person.time_zone.empty()) return person.time_zone;
  }
  return "";
}

}  // namespace

std::string home_zone(PeopleList& people, const std::string& user) {
  const std::string listed = people.profile(user).zone;
  SharedReader reader(people.reader().peer());  // A corrupt document leaves `people` complete.
  for (const std::string& id : {user, people.former_id_of(user)}) {
    const auto chosen = *decoded_document<&read_chosen_zone>(reader, documents::kResponder.key(id));
    if (chosen && chosen->replaces == listed) return chosen->zone;
  }
  if (!listed.empty()) return listed;
  return *decoded_document<&read_zone_in_slack>(reader, documents::kPerson.key(user));
}

bool choose_home_zone(FeatureContext& context, const std::string& user, const std::string& zone) {
  const ChosenZone chosen{zone, PeopleList(context).profile(user).zone};
  return context.update(documents::kResponder.key(user), context.cluster_time(),
                        [&](crdt::Edit& edit) { edit.write(kChosenZonePath, pack(chosen)); });
}

void erase_home_zone(crdt::Edit& edit) {
  if (!edit.document().at(kChosenZonePath).empty()) edit.remove(kChosenZonePath);
}

}  // namespace slack::users
