<#-- The list that scripts/notices.sh writes. It has no versions, so most upgrades leave it unchanged. -->
<#list dependencyMap as entry>
<#assign library = entry.getKey()>

${library.groupId}:${library.artifactId}
  ${entry.getValue()?sort?join("; ")}
<#if library.url??>
  ${library.url}
</#if>
</#list>
