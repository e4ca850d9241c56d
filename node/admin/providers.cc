#include "node/admin/providers.h"

#include <algorithm>
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/config_key.h"
#include "node/state/keyring.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/changes/provider_form.h"
#include "slack/runtime/feature/token_service.h"
#include "slack/runtime/hooks/release.h"
#include "slack/workspace/feature/sealed_values.h"

namespace node {
namespace {

using slack::oncall::ProviderSection;

std::string sealing_purpose(const ProviderSection& section) {
  return crdt::concat(kSharedProvidersKey, "/", section.key);
}

bool has_settings(const std::vector<const crdt::Leaf*>& values) {
  return std::ranges::any_of(values, [](const crdt::Leaf* one) { return !one->value.empty(); });
}

// Returns nullptr if the provider is not set. A removal is an empty value, and wins over others.
const crdt::Leaf* sealed_settings(const crdt::Document& document, const ProviderSection& section) {
  const auto values = slack::sealed_values(document, section.key);
  for (const crdt::Leaf* one : values) {
    if (one->value.empty()) return nullptr;
  }
  return values.empty() ? nullptr : values.back();
}

// Returns null if there is none that this peer can decrypt.
nlohmann::json stored_form(const crdt::Document& document, const ProviderSection& section,
                           const slack::Vault& vault) {
  const crdt::Leaf* sealed = sealed_settings(document, section);
  if (sealed == nullptr) return nullptr;
  const auto plain = vault.decrypt(sealing_purpose(section), sealed->value);
  return slack::parse_json(plain.value_or("null")).value_or(nullptr);
}

nlohmann::json form_in_file(const ProviderSection& section, const ReplicaConfig& config) {
  return form_of(section, find_settings(config.app.of<slack::oncall::PagingSettings>().providers,
                                        section.key));
}

nlohmann::json describe_provider(const crdt::Document& document, const ProviderSection& section,
                                 const ReplicaConfig& config, const slack::Vault& vault) {
  nlohmann::json out{{"name", section.key}, {"cluster", nullptr}, {"file", nullptr}};
  out["channels"] = nlohmann::json::array();
  for (const slack::oncall::Provider& provider : slack::oncall::providers()) {
    if (provider.has_section(section.key)) out["channels"].push_back(provider.name);
  }
  if (const crdt::Leaf* sealed = sealed_settings(document, section)) {
    out["cluster"] = describe_form(section, stored_form(document, section, vault));
    out["cluster"]["set_by"] = sealed->origin.author;
  }
  if (const nlohmann::json own = form_in_file(section, config); !own.empty())
    out["file"] = describe_form(section, own);
  return out;
}

using SealedForm = boost::system::result<crdt::Bytes, AccessRefusal>;

SealedForm sealed_change(AdminContext& context, const AdminRequest& request,
                         const crdt::Document& document, const ProviderSection& section) {
  if (cluster_secret_of(context.config).empty())
    return AccessRefusal{409,
                         "this peer has no cluster secret to encrypt the settings with; set "
                         "peers.cluster_secret_file on every peer"};
  if (context.peer->knows_older("alerts", slack::kRelease05.alerts))
    return AccessRefusal{
        409,
        "some peers run a release that reads providers only from its own file; upgrade them first"};
  const slack::Vault vault = vault_of(context.repository, context.config.gossip);
  nlohmann::json form = stored_form(document, section, vault);
  if (!form.is_object()) form = form_in_file(section, context.config);
  const auto changed =
      changed_form(section, form,
                   slack::parse_json(slack::without_padding(request.http.body)).value_or(nullptr));
  if (!changed) return AccessRefusal{400, changed.error().message + "; nothing was changed"};
  crdt::Bytes sealed = vault.encrypt(sealing_purpose(section), slack::json_text(*changed));
  if (sealed.size() > crdt::kValueBytesMax)
    return AccessRefusal{
        400, "a provider's settings can have " + std::to_string(crdt::kValueBytesMax) + " bytes"};
  return sealed;
}

void change_provider(AdminContext& context, const AdminRequest& request, bool removes) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const auto found = slack::oncall::find_provider_section(request.rest);
  if (!found) return refuse(context, request, 404, found.error().message);
  const ProviderSection& section = **found;
  const std::string key(kSharedProvidersKey);
  const auto document = context.repository.document(key);
  if (!document) return refuse(context, request, 503, document.error().message);
  if (removes && !has_settings(slack::sealed_values(**document, section.key)))
    return refuse(context, request, 404, "this provider is not set for the cluster");
  const SealedForm sealed =
      removes ? SealedForm() : sealed_change(context, request, **document, section);
  if (!sealed) return refuse(context, request, sealed.error().status, sealed.error().why);

  crdt::Edit edit = admin_edit(
      context, request, request.caller.name.substr(0, crdt::kAuthorBytesMax), key, **document);
  edit.write(section.key, *sealed);
  const auto row =
      apply_audited(context, request, {{{key, edit.finish()}}, {}},
                    {removes ? "provider.remove" : "provider.set", std::string(section.key)});
  if (!row) return refuse(context, request, 503, row.error().message);
  context.answer_when_replicated(
      request, *row, *concern,
      describe_provider(*context.repository.document(key).value(), section, context.config,
                        vault_of(context.repository, context.config.gossip)));
}

}  // namespace

slack::oncall::SharedProviders read_shared_providers(const crdt::Document& document,
                                                     const slack::Vault& vault) {
  slack::oncall::SharedProviders shared;
  for (const ProviderSection* section : slack::oncall::provider_sections()) {
    const std::string key(section->key);
    const auto values = slack::sealed_values(document, key);
    if (!has_settings(values)) continue;
    if (sealed_settings(document, *section) == nullptr) {
      shared.problems[key] =
          "were removed on one peer while another changed them, so they are removed";
      continue;
    }
    const nlohmann::json form = stored_form(document, *section, vault);
    auto settings = read_form(*section, form);
    if (!settings) {
      shared.problems[key] =
          form.is_null()
              ? "were encrypted with another cluster secret, so this peer cannot use them"
              : "cannot be used by this peer: " + settings.error().message;
      continue;
    }
    shared.providers[key] = *std::move(settings);
    for (const crdt::Leaf* other : values) {
      if (other->value != values.front()->value)
        shared.problems[key] =
            "were changed on two peers at once, and only the later change counts";
    }
  }
  return shared;
}

void serve_providers(AdminContext& context, const AdminRequest& request) {
  const auto document = context.repository.document(std::string(kSharedProvidersKey));
  if (!document) return refuse(context, request, 503, document.error().message);
  const slack::Vault vault = vault_of(context.repository, context.config.gossip);
  nlohmann::json body{{"peer", context.config.name}};
  for (const ProviderSection* section : slack::oncall::provider_sections())
    body["providers"].push_back(describe_provider(**document, *section, context.config, vault));
  answer(context, request, body);
}

void serve_set_provider(AdminContext& context, const AdminRequest& request) {
  change_provider(context, request, false);
}

void serve_remove_provider(AdminContext& context, const AdminRequest& request) {
  change_provider(context, request, true);
}

}  // namespace node
