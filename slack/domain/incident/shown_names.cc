#include "slack/domain/incident/shown_names.h"

#include <memory>
#include <utility>

#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/typed_names.h"

namespace slack::incident {

std::function<const KnownNames&(NameKind)> shown_names_for(FeatureContext& context,
                                                           const std::string& actor) {
  return [&context, actor, own = std::shared_ptr<oncall::OnCallSetup>()](
             NameKind kind) mutable -> const KnownNames& {
    static const KnownNames kNone;
    if (!own) own = std::make_shared<oncall::OnCallSetup>(context);
    oncall::OnCallSetup& setup = *own;
    if (!setup.admits(actor)) return kNone;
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
