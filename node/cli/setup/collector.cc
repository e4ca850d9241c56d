#include "node/cli/setup/collector.h"

#include <algorithm>

#include "node/cli/cluster/prompt.h"
#include "node/cli/setup/questions.h"
#include "node/os/text_file.h"

namespace node::cli {

bool CredentialCollector::is_available(Credential credential) const {
  if (request_.given.contains(credential) || !dir_.variable_of(credential).empty()) return true;
  const auto text = dir_.stored(credential);
  return !text || !without_padding(*text).empty();
}

// A credential shows that the app exists, and the link would create a second one.
void CredentialCollector::introduce_app() {
  const bool app_exists =
      std::ranges::any_of(kCredentials, [this](Credential one) { return is_available(one); });
  if (const std::string link = plan_.create_app_url(); !app_exists && !link.empty()) {
    out_ << "\nUnless you already have the Slack app, open this link to create it:\n\n"
         << link << "\n";
  } else if (plan_.personas && dir_.setting("/slack/public_url") != plan_.url) {
    out_ << "\nIn the app's settings, OAuth & Permissions > Redirect URLs must list this URL:\n  "
         << plan_.redirect_url() << "\n";
  }
}

crdt::Result<void> CredentialCollector::collect() {
  introduce_app();
  for (const Credential credential : plan_.credentials()) {
    if (const auto done = collect_one(credential); !done) return done;
  }
  if (missing_.empty()) return {};
  std::string flags;
  for (const std::string& flag : missing_) flags.append(flags.empty() ? "" : ", ").append(flag);
  return crdt::Error("setup is incomplete; run it again at a terminal, or with " + flags);
}

crdt::Result<void> CredentialCollector::collect_one(Credential credential) {
  const CredentialInfo info = info_of(credential);
  const auto given = request_.given.find(credential);
  if (credential == Credential::kClientSecret && plan_.client_id.empty()) {
    if (!request_.interactive) {
      missing_.emplace_back("--client-id");
      if (given != request_.given.end() || !is_available(credential)) {
        missing_.push_back("--" + info.file + "-file");
      }
      return {};
    }
    if (const auto asked = ask_client_id(); !asked) return asked;
  }
  if (const std::string variable = dir_.variable_of(credential); !variable.empty()) {
    const std::string fact = "the peer reads the " + info.name + " from the variable " + variable;
    if (given != request_.given.end()) return crdt::Error(fact + "; change it there");
    out_ << "Skipped: " << fact << ".\n";
    states_[info.key] = "variable";
    return {};
  }
  if (given == request_.given.end() && !is_available(credential)) return ask_for(credential);
  const bool is_given = given != request_.given.end();
  const auto text = is_given ? crdt::Result<std::string>(given->second) : dir_.stored(credential);
  if (!text) return text.error();
  const auto refusal = offer(credential, *text);
  if (!refusal) return refusal.error();
  if (refusal->empty()) return {};
  const bool is_in_file = !is_given && !dir_.shares("/slack/" + info.key);
  const std::string reason = !is_in_file ? *refusal : dir_.file_of(credential) + ": " + *refusal;
  if (is_given || !request_.interactive) {
    failure_ = kFailed;
    return crdt::Error(reason + (is_given ? "" : ". Replace it with --" + info.file + "-file"));
  }
  reject_answer(reason);
  return ask_for(credential);
}

crdt::Result<void> CredentialCollector::ask_for(Credential credential) {
  const CredentialInfo info = info_of(credential);
  if (!request_.interactive) {
    missing_.push_back("--" + info.file + "-file");
    return {};
  }
  out_ << "\n" << info.where << "\n";
  for (int attempt = 0; attempt < kAnswersMax; ++attempt) {
    const auto text = prompt_secret(info.label);
    if (!text) return text.error();
    const auto refusal = offer(credential, *text);
    if (!refusal) return refusal.error();
    if (refusal->empty()) return {};
    reject_answer(*refusal);
  }
  return too_many_answers();
}

crdt::Result<void> CredentialCollector::ask_client_id() {
  out_ << "\nUnder Basic Information > App Credentials, copy the Client ID.\n";
  const auto id = ask_until_valid("Client ID", parse_client_id, false);
  if (!id) return id.error();
  plan_.client_id = *id;
  return dir_.save_answer("client_id", plan_.client_id);
}

crdt::Result<CredentialCheck> CredentialCollector::check(Credential credential,
                                                         const std::string& value) {
  using Outcome = CredentialCheck::Outcome;
  if (credential == Credential::kClientSecret && value == signing_secret_) {
    return CredentialCheck{Outcome::kRefused,
                           "this is the same value as the signing secret, so one of them is wrong"};
  }
  if (!request_.check) return CredentialCheck{Outcome::kUnchecked, "--no-check was given"};
  for (int attempt = 0; attempt < kAnswersMax; ++attempt) {
    CredentialCheck result = check_credential(plan_.api, credential, value, plan_.client_id);
    if (result.outcome == Outcome::kUnreachable) {
      failure_ = kFailed;
      return crdt::Error("cannot check the " + info_of(credential).name + " at " + plan_.api.url +
                         ": " + result.detail +
                         "; run muster setup again later, or with --proxy or --no-check");
    }
    if (result.outcome != Outcome::kWrongClientId) return result;
    if (!request_.interactive) {
      failure_ = kFailed;
      return crdt::Error(result.detail + " " + plan_.client_id + "; correct it with --client-id");
    }
    reject_answer(result.detail);
    if (const auto asked = ask_client_id(); !asked) return asked.error();
  }
  return too_many_answers();
}

crdt::Result<std::string> CredentialCollector::offer(Credential credential,
                                                     const std::string& text) {
  const auto value = parse_credential(credential, text);
  if (!value) return value.error().message;
  const auto result = check(credential, *value);
  if (!result) return result.error();
  if (result->outcome == CredentialCheck::Outcome::kRefused) {
    return result->detail;
  }
  // A file with this value is left alone, because it may belong to a secret manager.
  const auto before = dir_.stored(credential);
  if (!before || parse_credential(credential, *before) != value) {
    if (const auto stored = dir_.store(credential, *value); !stored) return stored.error();
  }
  if (credential == Credential::kSigningSecret) signing_secret_ = *value;
  const bool accepted = result->outcome == CredentialCheck::Outcome::kAccepted;
  const CredentialInfo info = info_of(credential);
  states_[info.key] = accepted ? "checked" : "unchecked";
  out_ << "The " << info.name << (accepted ? " is saved and checked" : " is saved but not checked")
       << (result->detail.empty() ? "" : ": ") << result->detail << ".\n";
  return std::string();
}

}  // namespace node::cli
