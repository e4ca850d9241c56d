#include "slack/domain/incident/shown_names.h"

#include <utility>

#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/typed_names.h"

namespace slack::incident {

std::function<KnownNames(NameKind)> shown_names_for(FeatureContext& context,
                                                    const std::string& actor) {
  return [&context, actor](NameKind kind) {
    oncall::OnCallSetup setup(context);
    if (!setup.admits(actor)) return KnownNames();
    if (kind == NameKind::kPerson) return setup.people().known_names();
    // The other kinds are in the order of their families.
    return oncall::known_names(setup.reader(),
                               oncall::kPageableKeys.at(static_cast<std::size_t>(kind) - 1));
  };
}

std::function<std::map<std::string, std::vector<std::string>>()> label_choices_for(
    FeatureContext& context) {
  return [&context] {
    std::map<std::string, std::vector<std::string>> choices;
    for (LabelField& field : fields_of(context)) choices[field.name] = std::move(field.choices);
    return choices;
  };
}

}  // namespace slack::incident
