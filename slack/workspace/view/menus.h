// Reads what the forms offer from the cluster's settings, and whom each choice would wake.
#pragma once

#include <set>
#include <string>

#include "slack/domain/oncall/setup.h"
#include "slack/workspace/view/forms.h"

namespace slack::incident {

// These return the people who are notified first. `actor` is the one who would declare.
[[nodiscard]] std::set<std::string> woken_for_service(oncall::OnCallSetup& setup,
                                                      const std::string& name);
[[nodiscard]] std::set<std::string> woken_for_severity(FeatureContext& context,
                                                       const std::string& actor,
                                                       const std::string& severity);

// Without `names_people`, the choices say nothing of paging.
[[nodiscard]] FormChoices read_form_choices(FeatureContext& context, const std::string& actor,
                                            bool names_people);

}  // namespace slack::incident
