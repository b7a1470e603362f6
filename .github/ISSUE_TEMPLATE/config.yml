blank_issues_enabled: false
contact_links:
  - name: Security vulnerability
    url: https://github.com/freshread/freshread/security/advisories/new
    about: Please report it privately.
