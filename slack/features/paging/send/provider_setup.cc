#include "slack/features/paging/send/provider_setup.h"

#include <algorithm>
#include <utility>

#include "crdt/base/deadline.h"
#include "slack/domain/oncall/contacts/secret_marks.h"
#include "slack/domain/sites/addresses.h"
#include "slack/features/paging/providers/http.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

constexpr std::chrono::minutes kRegistrationRetryMax{15};

// An empty `refusal` removes the stored one.
void store_refusal(FeatureContext& context, const Provider& provider, const std::string& refusal) {
  const auto outbox = context.document(provider.outbox_key());
  const crdt::Leaf* stored = outbox ? (*outbox)->winner(kUnregisteredPath) : nullptr;
  if (stored == nullptr ? refusal.empty() : stored->value == refusal) return;
  context.update(provider.outbox_key(), context.cluster_time(), [&](crdt::Edit& edit) {
    refusal.empty() ? edit.remove(kUnregisteredPath) : edit.write(kUnregisteredPath, refusal);
  });
}

}  // namespace

// Returns whether they have changed.
bool ProviderSetup::adopt_settings() {
  const AppSettings& app = context_.settings();
  if (paging_ == app.of<PagingSettings>() && base_url_ == public_base_url(app) &&
      oidc_secret_ == app.of<OidcSettings>().client_secret) {
    return false;
  }
  paging_ = app.of<PagingSettings>();
  base_url_ = public_base_url(app);
  oidc_secret_ = app.of<OidcSettings>().client_secret;
  return true;
}

// A provider has one address for answers. All peers choose the one that links use.
void ProviderSetup::plan_registrations(bool has_new_settings) {
  const std::string url = sites::addresses_for_links(context_, base_url_).front().url;
  if (std::exchange(registered_url_, url) == url && !has_new_settings) return;
  for (const Provider& provider : providers()) {
    if (provider.registration == nullptr) continue;
    Registration& registration = registrations_[&provider];
    registration = {provider.registration(context_.settings(), url),
                    {registration.attempts.running}};
  }
}

work::Prefixes ProviderSetup::follows() const {
  return {documents::kSecretMarks.prefix, documents::kSites.prefix};
}

// A peer without providers says so once another has published its own.
bool ProviderSetup::changed(const work::Change& change) {
  if (change.key.starts_with(documents::kSites.prefix)) {
    have_sites_changed_ = true;
  } else {
    marks_due_at_ = marks_due_at_.value_or(context_.now().steady);
  }
  return true;
}

std::optional<crdt::Instant> ProviderSetup::tick() {
  const crdt::Instant now = context_.now().steady;
  const bool has_new_settings = adopt_settings();
  if (has_new_settings) {
    outboxes_.settings_changed();
    marks_due_at_ = now;
  }
  if (std::exchange(have_sites_changed_, false) || has_new_settings)
    plan_registrations(has_new_settings);
  if (marks_due_at_ && *marks_due_at_ <= now) {
    marks_due_at_.reset();
    if (publish_secret_marks(context_)) marks_due_at_ = now + kSecretMarksEvery;
  }
  std::optional<crdt::Instant> deadline = marks_due_at_;
  for (auto& [provider, registration] : registrations_)
    keep_earliest(deadline, keep_registered(*provider, registration));
  return deadline;
}

std::optional<crdt::Instant> ProviderSetup::keep_registered(const Provider& provider,
                                                            Registration& registration) {
  work::Attempts& attempts = registration.attempts;
  if (!registration.wanted || attempts.running) return std::nullopt;
  if (context_.now().steady < attempts.retry_at) return attempts.retry_at;
  attempts.running = true;
  const auto on_result = [this, &provider, &registration,
                          call = *registration.wanted](const HttpResult& response) {
    if (response.status / 100 == 2) {
      if (registration.attempts.failures > 0) outboxes_.record_test(provider, {});
      store_refusal(context_, provider, "");
      registration.attempts = {};
      if (registration.wanted == call) registration.wanted.reset();
      return;
    }
    const SendResult result = read_response<read_http_status>({}, response);
    const crdt::Instant now = context_.now().steady;
    registration.attempts.fail(now + std::max(result.retry_after, result.backoff),
                               kRegistrationRetryMax);
    const std::string error =
        "the provider has not taken Muster's address for answers: " + result.error;
    context_.warn("paging by " + std::string(provider.name) + ": " + error);
    if (result.permanent) store_refusal(context_, provider, result.error);
    outboxes_.record_test(provider, {error});
  };
  request_provider(context_, *registration.wanted, on_result);
  return std::nullopt;
}

}  // namespace slack::paging
